/**
 * Rollouts while they run. Each node takes its candidates and watches itself ({@code CandidateTrials}); the leader asks the nodes
 * ({@code RolloutDriver}), judges their reports ({@code RolloutJudge}) and chooses the next nodes ({@code StepPlanner}). What is
 * agreed on is in {@code internal.state.rollout}. Read {@link dev.confab.internal.rollout.NodeRollouts} first.
 */
@NullMarked
package dev.confab.internal.rollout;

import org.jspecify.annotations.NullMarked;
