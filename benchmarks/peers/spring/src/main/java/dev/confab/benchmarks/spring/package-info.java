/** The programs that the command {@code rivals} starts. Read {@link dev.confab.benchmarks.spring.OrdersApplication} first. */
@NullMarked
package dev.confab.benchmarks.spring;

import org.jspecify.annotations.NullMarked;
