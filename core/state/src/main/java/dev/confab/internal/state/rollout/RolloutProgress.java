package dev.confab.internal.state.rollout;

import dev.confab.rollout.RolloutPhase;

/**
 * The part of a rollout that changes. Immutable.
 *
 * @param step the number of the present step, from 1; 0 before the first
 * @param requestedStep the step for which the leader is to choose nodes now; 0 for none
 * @param note why it came here; may be empty
 */
public record RolloutProgress(RolloutPhase phase, int step, int requestedStep, Admission admission, String note) {

    /** Returns it in that phase, without a requested step. */
    RolloutProgress in(RolloutPhase next, String why) {
        return new RolloutProgress(next, step, 0, admission, why);
    }

    RolloutProgress at(int number, Admission admitted) {
        return new RolloutProgress(phase, number, 0, admitted, note);
    }

    /** A share of requests needs no leader to choose it, so that step is taken at once. */
    RolloutProgress requesting(int number, RolloutPlan plan) {
        return plan.audience().isForRequests()
                ? at(number, Admission.ofShare(plan.step(number).countOf(AudienceHash.POSITIONS)))
                : new RolloutProgress(phase, step, number, admission, note);
    }

    /** The step at which it is, or is about to be. */
    public int latestStep() {
        return Math.max(step, requestedStep);
    }
}
