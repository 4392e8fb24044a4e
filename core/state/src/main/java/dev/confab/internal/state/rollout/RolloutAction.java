package dev.confab.internal.state.rollout;

/** What can be done to an open rollout. The names are in the log. */
public enum RolloutAction {
    PAUSE,
    RESUME,
    ADVANCE,
    PROMOTE,
    ABORT
}
