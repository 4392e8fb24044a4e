/**
 * One Spring application with Confab and with the configuration servers that Spring teams run. The application is in {@code
 * benchmarks/peers/spring}, and the libraries come from {@code benchmarks/rivals}. Read {@link dev.confab.benchmarks.rivals.Measurement}
 * first; each product's settings are in its {@link dev.confab.benchmarks.rivals.Backend}.
 */
@NullMarked
package dev.confab.benchmarks.rivals;

import org.jspecify.annotations.NullMarked;
