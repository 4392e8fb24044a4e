package dev.confab.benchmarks.wide;

import java.util.concurrent.Callable;

/**
 * One operation to time. Immutable.
 *
 * @param doesJobGrow whether the operation has more to do at the larger size, as an export has. Otherwise its time should stay the same
 */
record Row(String name, boolean doesJobGrow, SetUp<Size> setUp) {

    /** Prepares a row at one size, and returns what is timed. That is called many times, and throws if it did not do its job. */
    @FunctionalInterface
    interface SetUp<T> {
        Callable<?> of(T fixture) throws Exception;
    }
}
