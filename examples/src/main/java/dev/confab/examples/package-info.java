/** Runnable programs, one in each package below this one. {@code examples/README.md} has their commands. */
@NullMarked
package dev.confab.examples;

import org.jspecify.annotations.NullMarked;
