package dev.confab.benchmarks;

import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Running nodes, and by name the figures that {@link InTurns} takes of them. Each figure is measured for about the given time. An
 * implementation has a constructor without parameters and uses only the API, so that it also runs with the jars of an earlier release.
 */
interface Figures extends Supplier<Map<String, ToDoubleFunction<Duration>>>, AutoCloseable {

    @Override
    void close();
}
