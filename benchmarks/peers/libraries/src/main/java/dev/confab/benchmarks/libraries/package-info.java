/** The reads of Archaius, Typesafe Config and SmallRye Config that {@code LibraryBenchmark} measures. */
@NullMarked
package dev.confab.benchmarks.libraries;

import org.jspecify.annotations.NullMarked;
