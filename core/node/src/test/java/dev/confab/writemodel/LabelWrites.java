package dev.confab.writemodel;

import static dev.confab.writemodel.Ending.COMMITTED;
import static dev.confab.writemodel.Ending.CONFLICT;
import static dev.confab.writemodel.Ending.THROWN;

/** Writes of labels. A call throws if it names a revision that its node has not reached. */
final class LabelWrites {

    private LabelWrites() {}

    static Write labelPresent(Draw draw) {
        String label = draw.label();
        return new Write(by -> by.map(draw.namespace).label(label), context -> add(context, label, present(context)));
    }

    static Write labelRevision(Draw draw) {
        String label = draw.label();
        long revision = draw.revision();
        return new Write(
                by -> by.map(draw.namespace).label(label, revision),
                context -> revision > context.seenRevision() ? THROWN : add(context, label, revision));
    }

    static Write move(Draw draw) {
        String label = draw.label();
        long expected = draw.oneOf(draw.before().labels.getOrDefault(label, 1L));
        long revision = draw.revision();
        return new Write(by -> by.map(draw.namespace).moveLabel(label, expected, revision), context -> {
            if (revision > context.seenRevision()) {
                return THROWN;
            }
            return context.now().labels.replace(label, expected, revision) ? COMMITTED : CONFLICT;
        });
    }

    static Write remove(Draw draw) {
        String label = draw.label();
        return new Write(
                by -> by.map(draw.namespace).removeLabel(label),
                context -> Ending.committedIf(context.now().labels.remove(label) != null));
    }

    private static Ending add(Context context, String label, long revision) {
        return context.now().labels.putIfAbsent(label, revision) == null ? COMMITTED : CONFLICT;
    }

    /** Any revision is right that has all earlier calls. It may lack what another node writes meanwhile. */
    private static long present(Context context) {
        long earliest = context.earlierCallsRevision();
        return context.commit()
                .flatMap(entry -> entry.changes().get(0).after())
                .map(marked -> Math.max(earliest, Long.parseLong(marked)))
                .orElse(earliest);
    }
}
