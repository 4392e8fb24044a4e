package dev.confab.benchmarks.wide;

import java.time.Duration;

/**
 * How much a run measures. Immutable.
 *
 * @param scale how many times as large the second size is
 * @param span for how long a row is sampled, after a warm-up of half that
 * @param samplesMin how many samples a row gets even if they take longer
 */
record Effort(int scale, Duration span, int samplesMin) {

    static final Effort FULL = new Effort(10, Duration.ofMillis(500), 3);

    /** Shows that the rows work. Their figures mean little, and are not judged. */
    static final Effort QUICK = new Effort(2, Duration.ZERO, 1);

    /** For the rows of a {@link Target}. */
    Effort longer() {
        return isJudged() ? new Effort(scale, span.multipliedBy(6), 5 * samplesMin) : this;
    }

    boolean isJudged() {
        return !span.isZero();
    }
}
