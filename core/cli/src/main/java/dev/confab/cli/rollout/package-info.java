/** The commands for rollouts. Read {@link dev.confab.cli.rollout.RolloutCommand} first. */
@NullMarked
package dev.confab.cli.rollout;

import org.jspecify.annotations.NullMarked;
