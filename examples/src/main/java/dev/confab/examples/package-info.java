/** Runnable programs, one in each package below this one. {@link dev.confab.examples.Launcher} starts them from Maven. */
@NullMarked
package dev.confab.examples;

import org.jspecify.annotations.NullMarked;
