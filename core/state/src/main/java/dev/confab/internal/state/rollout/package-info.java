/**
 * Rollouts as the cluster agrees on them: their records and candidates in reserved namespaces, what commands do to them, and who belongs
 * to their audience. Pure. Observing nodes and choosing steps is in {@code internal.rollout}. Read {@link
 * dev.confab.internal.state.rollout.RolloutRecord} first.
 */
@NullMarked
package dev.confab.internal.state.rollout;

import org.jspecify.annotations.NullMarked;
