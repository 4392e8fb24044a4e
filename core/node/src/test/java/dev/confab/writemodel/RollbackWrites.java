package dev.confab.writemodel;

import static dev.confab.writemodel.Content.LIST;
import static dev.confab.writemodel.Ending.REFUSED;
import static dev.confab.writemodel.Ending.THROWN;

import dev.confab.Author;
import dev.confab.Rollback;
import java.time.Instant;

/** Rollbacks of a namespace, of one key, or of the list. */
final class RollbackWrites {

    private static final String WHOLE = "whole";

    private RollbackWrites() {}

    static Write toRevision(Draw draw) {
        String part = part(draw);
        long revision = draw.revision();
        return new Write(
                by -> rollback(by, draw, part).to(revision).commit(),
                context -> revision > context.seenRevision() ? THROWN : restore(context, part, revision));
    }

    static Write toTime(Draw draw) {
        String part = part(draw);
        Instant time = draw.time();
        return new Write(
                by -> rollback(by, draw, part).to(time).commit(),
                context -> restore(context, part, context.model().revisionAt(time)));
    }

    static Write toLabel(Draw draw) {
        String part = part(draw);
        String label = draw.label();
        return new Write(by -> rollback(by, draw, part).to(label).commit(), context -> {
            if (!context.seen().labels.containsKey(label)) {
                return THROWN;
            }
            Long revision = context.now().labels.get(label);
            return revision == null ? REFUSED : restore(context, part, revision);
        });
    }

    /** The model does not know the places that single keys get back. */
    private static String part(Draw draw) {
        return draw.space == Space.ORDERED ? WHOLE : draw.oneOf(WHOLE, WHOLE, "a", "b", LIST);
    }

    private static Rollback rollback(Author by, Draw draw, String part) {
        return switch (part) {
            case WHOLE -> by.rollback().namespace(draw.namespace);
            case LIST -> by.rollback().list(draw.namespace, LIST);
            default -> by.rollback().keys(draw.namespace, part);
        };
    }

    private static Ending restore(Context context, String part, long revision) {
        return context.now().restore(context.at(revision), key -> part.equals(WHOLE) || key.startsWith(part));
    }
}
