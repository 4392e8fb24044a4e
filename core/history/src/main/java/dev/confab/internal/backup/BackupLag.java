package dev.confab.internal.backup;

import java.time.Duration;
import java.util.Optional;

/** Measures for how long changes have waited for a backup. Thread-safe. */
final class BackupLag {

    /** Longer than the leader's pause, a retry and a follower's pause together. */
    static final Duration LAG_MAX = Duration.ofMinutes(3);

    private final BackupContext context;

    /** The oldest revision that was seen to lack a backup; 0 if there is none. */
    private long waiting;

    private long sinceNanos;

    BackupLag(BackupContext context) {
        this.context = context;
    }

    synchronized void update(long revision, long backedUp) {
        if (backedUp >= Math.min(waiting, revision)) {
            waiting = backedUp < revision ? revision : 0;
            sinceNanos = context.nanos();
        }
    }

    /** Zero while the newest backup is current. */
    synchronized Duration get() {
        return waiting == 0 ? Duration.ZERO : Duration.ofNanos(context.nanos() - sinceNanos);
    }

    Optional<String> problem() {
        return get().compareTo(LAG_MAX) > 0
                ? Optional.of("changes have waited for more than " + LAG_MAX.toMinutes() + " minutes for a backup in "
                        + context.directory()
                        + "; check that there is a leader, that it has this directory, and its status")
                : Optional.empty();
    }
}
