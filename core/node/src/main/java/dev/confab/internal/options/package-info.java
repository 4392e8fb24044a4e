/**
 * The options of a node as properties, for all front ends, and how a program without a framework finds them.
 * Read {@link dev.confab.internal.options.OptionTable} first.
 */
@NullMarked
package dev.confab.internal.options;

import org.jspecify.annotations.NullMarked;
