package dev.confab;

import dev.confab.model.Outcome;
import java.time.Duration;

/** Checks and defaults of writes that several API classes share. */
final class Writes {

    private static final Duration DEADLINE_MAX = Duration.ofDays(1);

    private Writes() {}

    static Duration requireDeadline(Duration deadline) {
        if (deadline.isNegative() || deadline.isZero() || deadline.compareTo(DEADLINE_MAX) > 0) {
            throw new IllegalArgumentException(
                    "the deadline of a write must be > 0 and at most " + DEADLINE_MAX + ", was " + deadline);
        }
        return deadline;
    }

    static Duration requireWait(Duration atMost) {
        if (atMost.isNegative() || atMost.compareTo(DEADLINE_MAX) > 0) {
            throw new IllegalArgumentException("a wait must be >= 0 and at most " + DEADLINE_MAX + ", was " + atMost);
        }
        return atMost;
    }

    /** For commands that can lose no condition. */
    static Outcome.Committed committed(Outcome outcome) {
        if (outcome instanceof Outcome.Committed committed) {
            return committed;
        }
        throw new IllegalStateException("an unconditional put must be committed, was " + outcome);
    }
}
