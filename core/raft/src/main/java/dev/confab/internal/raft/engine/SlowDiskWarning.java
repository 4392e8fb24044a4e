package dev.confab.internal.raft.engine;

import dev.confab.internal.journal.VoteFile;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.RateLimitedLog;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Warns if a force takes longer than the election timeout. A leader sends no heartbeat during a force, so on such a disk it cannot stay
 * leader. Thread-safe.
 */
final class SlowDiskWarning {

    private static final Log log = Log.of(SlowDiskWarning.class);

    private final String voter;
    private final LongSupplier nanoTime;
    private final RateLimitedLog warnings;

    SlowDiskWarning(String voter, LongSupplier nanoTime) {
        this.voter = voter;
        this.nanoTime = nanoTime;
        this.warnings = new RateLimitedLog(nanoTime);
    }

    /** Runs one write of the {@link VoteFile}, which is small and precedes each change of leader. */
    void time(Runnable write, Duration electionTimeout) {
        long startNanos = nanoTime.getAsLong();
        write.run();
        Duration force = Duration.ofNanos(nanoTime.getAsLong() - startNanos).dividedBy(VoteFile.FORCES_PER_WRITE);
        if (force.compareTo(electionTimeout) > 0) {
            warnings.say(count -> log.warn(
                    "[{}] an fsync took {} ms, more than the electionTimeout of {} ms: leaders change and writes may fail."
                            + " Use a faster or less busy disk, or raise electionTimeout and writeDeadline on all nodes{}",
                    voter,
                    force.toMillis(),
                    electionTimeout.toMillis(),
                    RateLimitedLog.suffix(count)));
        }
    }
}
