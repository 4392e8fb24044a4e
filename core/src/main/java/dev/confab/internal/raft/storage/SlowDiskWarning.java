package dev.confab.internal.raft.storage;

import dev.confab.internal.raft.LedgerOptions;
import dev.confab.internal.raft.RateLimitedLog;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if a force takes longer than the election timeout. A leader sends no heartbeat during a force, so on such a disk it cannot stay
 * leader. Thread-safe.
 */
final class SlowDiskWarning {

    private static final Logger log = LoggerFactory.getLogger(SlowDiskWarning.class);

    private final LedgerOptions options;
    private final LongSupplier nanoTime;
    private final RateLimitedLog warnings;

    SlowDiskWarning(LedgerOptions options, LongSupplier nanoTime) {
        this.options = options;
        this.nanoTime = nanoTime;
        this.warnings = new RateLimitedLog(nanoTime);
    }

    /** Runs a small write that forces the disk that many times. */
    void time(int forces, Runnable write) {
        long startNanos = nanoTime.getAsLong();
        write.run();
        Duration force = Duration.ofNanos(nanoTime.getAsLong() - startNanos).dividedBy(forces);
        if (force.compareTo(options.electionTimeout()) > 0) {
            warnings.say(count -> log.warn(
                    "an fsync in {} took {} ms, more than the electionTimeout of {} ms: leaders change and writes may fail."
                            + " Use a faster or less busy disk, or raise electionTimeout{}",
                    options.directory(),
                    force.toMillis(),
                    options.electionTimeout().toMillis(),
                    RateLimitedLog.suffix(count)));
        }
    }
}
