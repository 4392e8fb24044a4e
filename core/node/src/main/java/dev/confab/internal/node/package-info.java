/**
 * One node: start, loop, close. Read {@link dev.confab.internal.node.Node} first, which puts the other
 * packages together.
 */
@NullMarked
package dev.confab.internal.node;

import org.jspecify.annotations.NullMarked;
