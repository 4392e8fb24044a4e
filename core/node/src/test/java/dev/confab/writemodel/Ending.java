package dev.confab.writemodel;

/** How a call ends. */
enum Ending {
    UNCHANGED,
    COMMITTED,
    /** The future fails because a scheduled change or an expiry would break a rule. */
    BREAKS_PENDING,
    /** The future fails because a value breaks a rule. */
    INVALID,
    CONFLICT,
    /** The future fails because the rollout or label is not as the call needs it. */
    REFUSED,
    /** The call throws at once, by the node's own copy. */
    THROWN,
    /** The future says that nothing was written. The model never predicts this, nor the next two. */
    NOT_WRITTEN,
    INDETERMINATE,
    UNEXPECTED;

    static Ending committedIf(boolean hasChanged) {
        return hasChanged ? COMMITTED : UNCHANGED;
    }

    /** Returns the ending of a write that has both parts: the one that is declared later. */
    Ending and(Ending other) {
        return compareTo(other) >= 0 ? this : other;
    }

    boolean isInterrupted() {
        return this == NOT_WRITTEN || this == INDETERMINATE;
    }
}
