package dev.confab.internal.backup;

import dev.confab.gossip.wire.PeerId;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * What the parts of this package have in common. Immutable.
 *
 * @param clock only gives the age of backups
 * @param threads two of them, so that a slow backup does not delay the heartbeat; nothing else runs there
 * @param wakeLoop has {@link Backups} stepped soon
 */
public record BackupContext(
        PeerId node,
        BackupDirectory directory,
        Clock clock,
        LongSupplier nanoTime,
        Executor threads,
        Runnable wakeLoop) {

    long nanos() {
        return nanoTime.getAsLong();
    }

    boolean isBucket() {
        return directory.location() instanceof BackupLocation.Bucket;
    }
}
