package dev.confab.internal.state;

import dev.confab.internal.concurrent.Attachments;
import dev.confab.model.Outcome;
import java.util.List;

/** Keeps the warnings of outcomes, whose released records cannot get another component. Thread-safe. */
public final class OutcomeWarnings {

    private static final Attachments<Record, List<String>> WARNINGS = new Attachments<>(List.of());

    private OutcomeWarnings() {}

    public static void attach(Outcome outcome, List<String> warnings) {
        if (!warnings.isEmpty()) {
            WARNINGS.attach((Record) outcome, warnings);
        }
    }

    public static List<String> of(Outcome outcome) {
        return WARNINGS.of((Record) outcome);
    }
}
