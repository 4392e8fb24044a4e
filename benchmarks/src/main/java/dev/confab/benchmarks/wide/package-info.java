/**
 * The command {@code wide}: times every feature through every interface, at a usual size and at ten times that. Comparisons with other
 * products stay out. Read {@link dev.confab.benchmarks.wide.Wide} first; each class named {@code ...Rows} has the rows of one topic.
 */
@NullMarked
package dev.confab.benchmarks.wide;

import org.jspecify.annotations.NullMarked;
