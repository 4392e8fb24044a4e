package dev.confab.guarantees;

import dev.confab.testing.Sleep;
import java.time.Duration;

/** How long decoders take. One pace holds for the whole JVM, since Spring calls a static decoder. Thread-safe. */
enum Pace {
    QUICK,
    /** A few milliseconds: enough to be overtaken, and far from the five seconds after which nobody waits for a setting. */
    SLOW;

    private static volatile Pace present = QUICK;

    /** Decoders have this pace while the action runs, and are quick otherwise. */
    void during(Runnable action) {
        present = this;
        try {
            action.run();
        } finally {
            present = QUICK;
        }
    }

    static void pause(long number) {
        if (present == SLOW) {
            Sleep.atLeast(Duration.ofMillis(1 + number % 4));
        }
    }
}
