/**
 * Connection states, problems, and who waits for a fresh view. Its age is measured by {@link dev.confab.internal.gossip.ViewAge}. Read {@link
 * dev.confab.internal.health.NodeHealth} first.
 */
@NullMarked
package dev.confab.internal.health;

import org.jspecify.annotations.NullMarked;
