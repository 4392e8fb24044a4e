package dev.confab.benchmarks.comparison;

/** One contender's part of a measurement. */
@FunctionalInterface
public interface Turn<T> {

    void take(T subject) throws Exception;
}
