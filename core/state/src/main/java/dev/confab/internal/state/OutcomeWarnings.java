package dev.confab.internal.state;

import dev.confab.internal.concurrent.Attachments;
import dev.confab.model.Outcome;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the warnings of outcomes and whether they are backed up, since released records cannot get another component. Thread-safe. */
public final class OutcomeWarnings {

    private static final Attachments<Record, List<String>> WARNINGS = new Attachments<>(List.of());
    private static final Attachments<Record, Boolean> BACKED_UP = new Attachments<>(false);

    private OutcomeWarnings() {}

    public static void attach(Outcome outcome, List<String> warnings) {
        if (!warnings.isEmpty()) {
            WARNINGS.attach(
                    (Record) outcome,
                    Stream.concat(of(outcome).stream(), warnings.stream()).toList());
        }
    }

    /** Gives the second outcome all that is attached to the first, and returns it. */
    public static Outcome copy(Outcome from, Outcome to) {
        attach(to, of(from));
        if (isBackedUp(from)) {
            markBackedUp(to);
        }
        return to;
    }

    public static void markBackedUp(Outcome outcome) {
        BACKED_UP.attach((Record) outcome, true);
    }

    public static boolean isBackedUp(Outcome outcome) {
        return BACKED_UP.of((Record) outcome);
    }

    public static List<String> of(Outcome outcome) {
        return WARNINGS.of((Record) outcome);
    }
}
