package dev.confab.internal.gossip;

import java.time.Duration;

/**
 * Whether datagrams are worth sending. Where none comes back for many probes in a row, as behind a firewall that drops them, all
 * goes by connections for a while; then datagrams are tried again. Confined to the node loop.
 */
final class DatagramReachability {

    /** How many probes may go unanswered by any datagram; more than that are hardly all dead nodes. */
    static final int UNANSWERED_MAX = 8;

    /** How long connections are used instead. */
    static final Duration PAUSE = Duration.ofMinutes(1);

    private boolean isWorking;
    private int unanswered;
    private boolean isPaused;
    private long pausedNanos;

    boolean maySend(long nowNanos) {
        if (isPaused && nowNanos - pausedNanos >= PAUSE.toNanos()) {
            unanswered = 0;
            isPaused = false;
        }
        return !isPaused;
    }

    void probed(long nowNanos) {
        if (++unanswered > UNANSWERED_MAX) {
            isWorking = false;
            isPaused = true;
            pausedNanos = nowNanos;
        }
    }

    /** Whether a datagram has come, and no pause began since. */
    boolean isWorking() {
        return isWorking;
    }

    void heard() {
        isWorking = true;
        unanswered = 0;
        isPaused = false;
    }
}
