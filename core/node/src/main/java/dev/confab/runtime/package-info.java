/**
 * How a node stands to its cluster, and who hears of it. Read {@link dev.confab.runtime.Connection} and {@link
 * dev.confab.runtime.PeerEvent} first.
 */
@NullMarked
package dev.confab.runtime;

import org.jspecify.annotations.NullMarked;
