package dev.confab.internal.raft.engine;

import java.time.Duration;

/**
 * Doubles the election timeout for each term that ended without a commit. Random timeouts separate candidates only if they are longer than
 * an election (Raft §5.6), which on a slow disk they are not. Confined to the engine's thread.
 */
final class ElectionBackOff {

    /** Eight timeouts, one for each force of an election. More would not help: no leader lasts if a force exceeds the timeout. */
    private static final int DOUBLINGS_MAX = 3;

    private boolean isTermWithoutCommit;
    private int doublings;

    void onNewTerm() {
        if (isTermWithoutCommit) {
            doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
        }
        isTermWithoutCommit = true;
    }

    void onCommit() {
        isTermWithoutCommit = false;
        doublings = 0;
    }

    Duration applyTo(Duration electionTimeout) {
        return electionTimeout.multipliedBy(1L << doublings);
    }
}
