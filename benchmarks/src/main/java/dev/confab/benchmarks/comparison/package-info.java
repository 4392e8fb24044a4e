/**
 * What the commands {@code peers} and {@code rivals} share: their processes, their table and their command line. It knows no product. Read
 * {@link dev.confab.benchmarks.comparison.Table} first.
 */
@NullMarked
package dev.confab.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
