/**
 * The exception for a bound of this node: {@link dev.confab.replica.BoundExceededException}.
 */
@NullMarked
package dev.confab.replica;

import org.jspecify.annotations.NullMarked;
