package dev.confab.rollout;

import java.util.Locale;

/** How a rollout stands. */
public enum RolloutPhase {
    /** The leader observes the present step, and takes the next by itself. */
    RUNNING,
    /** It stays at its step until somebody decides. The leader still aborts it if a node is unwell. */
    PAUSED,
    /** Its values became the stable ones. */
    PROMOTED,
    /** Its values were taken back: by the leader, by somebody's call, or by a write of one of its keys. */
    ABORTED;

    /** Whether it is running or paused. */
    public boolean isOpen() {
        return this == RUNNING || this == PAUSED;
    }

    /** The name in lower case. Commits quote it, so it never changes. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
