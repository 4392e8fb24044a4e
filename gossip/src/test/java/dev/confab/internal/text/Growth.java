package dev.confab.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.function.Consumer;

/** Compares the processor time for a short and a long text, which a busy machine does not change as it does a deadline. */
final class Growth {

    private static final int SHORT_CHARS = 8_000;
    private static final int FACTOR = 10;
    private static final long NOISE_NANOS = 100_000_000;

    private Growth() {}

    /** Gives the work two repetitions of that piece. Quadratic work takes a hundred times as long for the second. */
    static void assertLinear(String piece, Consumer<String> work) {
        String text = piece.repeat(SHORT_CHARS / piece.length());
        long shortNanos = nanos(text, work);
        assertThat(nanos(text.repeat(FACTOR), work)).as(piece).isLessThan(4 * FACTOR * shortNanos + NOISE_NANOS);
    }

    private static long nanos(String text, Consumer<String> work) {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        work.accept(text);
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
    }
}
