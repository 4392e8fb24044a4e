package dev.confab.internal.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells by this node's own clock whether the heartbeat has stopped. Used by one thread at a time; blocks on the directory. */
final class HeartbeatWatch {

    /** For how long a heartbeat must stay unchanged before its cluster counts as gone. */
    static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Duration READ_MAX = Duration.ofSeconds(5);

    private final BackupContext context;

    private @Nullable Reading last;
    private long sinceNanos;
    private long highestSeen;

    /**
     * What one read found. Immutable.
     *
     * @param text of the heartbeat of the highest generation that was begun; empty if it is missing
     * @param heartbeat empty also if it is damaged
     * @param isMissing whether a heartbeat should be there and is not. On SMB that happens while it is replaced
     * @param isSilent whether it and the claims have stayed the same for {@link #SILENCE}
     */
    record Reading(
            Listing listing,
            Optional<String> text,
            Optional<Heartbeat> heartbeat,
            boolean isMissing,
            boolean isSilent) {

        boolean isOf(Lineage lineage) {
            return !listing.hasPendingClaim()
                    && heartbeat
                            .filter(found -> found.lineage().equals(lineage))
                            .isPresent();
        }

        /** Whether a node has claimed the next generation or may be replacing its heartbeat, and still has time for that. */
        boolean isClaimed() {
            return (listing.hasPendingClaim() || isMissing) && !isSilent;
        }

        /** Whether there never was a heartbeat, it says that the last voter closed, or it was silent for long enough. */
        boolean isStopped() {
            return isSilent
                    || (!isClaimed()
                            && (text.isEmpty()
                                    || heartbeat.filter(Heartbeat::isClosed).isPresent()));
        }

        /** The last voter's last backup, if a pod may continue from it. */
        Optional<StoredBackup> continuable() {
            return heartbeat
                    .filter(found -> found.phase() == Heartbeat.Phase.CONTINUABLE)
                    .flatMap(found ->
                            listing.newestOfGeneration().filter(backup -> backup.revision() == found.revision()));
        }
    }

    HeartbeatWatch(BackupContext context) {
        this.context = context;
    }

    Reading read() throws IOException {
        BackupDirectory directory = context.directory();
        long startNanos = context.nanos();
        Listing listing = directory.list();
        Optional<String> text = directory.latestHeartbeat(listing);
        boolean isSame =
                last != null && last.text().equals(text) && last.listing().claimed() == listing.claimed();
        if (!isSame || context.nanos() - startNanos > READ_MAX.toNanos()) {
            sinceNanos = context.nanos();
        }
        Optional<Heartbeat> heartbeat =
                text.flatMap(found -> Heartbeat.decode(found, directory.heartbeat(listing.generation())));
        highestSeen = Math.max(highestSeen, Math.max(listing.generation(), directory.drafted(listing)));
        boolean isMissing = highestSeen > (text.isPresent() ? listing.generation() : 0);
        last = new Reading(listing, text, heartbeat, isMissing, startNanos - sinceNanos >= SILENCE.toNanos());
        return last;
    }

    /** Begins to count anew. While the directory failed or hung here, a living leader may not have been able to write either. */
    void restart() {
        last = null;
    }
}
