package dev.confab.internal.backup;

import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps a new pod from becoming ready with less than the newest backup has. Thread-safe; never blocks. */
public final class BackupFloor {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration READ_MAX = Duration.ofSeconds(30);

    private final BackupDirectory directory;
    private final DirectoryJob job;
    private volatile @Nullable Newest newest;

    private record Newest(StoredBackup backup, Lineage lineage) {}

    public BackupFloor(BackupContext context) {
        this.directory = context.directory();
        this.job = new DirectoryJob(context, READ_MAX);
    }

    /** Reads the directory in the background. */
    public void refresh() {
        job.runIfDue(CHECK_INTERVAL, CHECK_INTERVAL, () -> {
            Listing listing = directory.list();
            StoredBackup backup = listing.newest().orElse(null);
            Newest known = newest;
            if (known == null || !known.backup().equals(backup)) {
                newest = backup == null ? null : new Newest(backup, lineageOf(backup));
            }
            directory.requireCurrent(listing);
        });
    }

    /** Prefers the heartbeat, since a backup may be large. */
    private Lineage lineageOf(StoredBackup backup) throws IOException {
        return directory
                .readHeartbeat(backup.generation())
                .map(Heartbeat::lineage)
                .orElseGet(() -> Lineage.of(directory.summarize(backup.name()).state()));
    }

    /** What a pod waits for although a leader confirms its state. An unreadable directory, or another cluster's, does not count. */
    public Optional<String> missingWithLeader(State own) {
        return Optional.ofNullable(newest)
                .filter(found -> found.lineage().succeeds(Lineage.of(own)))
                .map(
                        found -> describe(found, own)
                                + "; its leader is of an earlier epoch, so two clusters may be alive: see that leader's status");
    }

    /** What a pod waits for whose state comes from peers alone. */
    public Optional<String> missingWithoutLeader(State own) {
        if (!job.hasSucceeded() || job.failure().isPresent()) {
            return Optional.of("a leader, or a comparison with the newest backup: "
                    + job.failure().orElse(directory + " is being read"));
        }
        Newest found = newest;
        if (found == null) {
            return Optional.empty();
        }
        if (!found.lineage().isSameCluster(Lineage.of(own))) {
            return Optional.of(describe(found, own)
                    + "; to go on with that backup, delete this pod and all that have its state at once");
        }
        return new Timeline(own)
                        .locate(found.lineage().epoch(), found.backup().revision())
                        .isReachedOrReplaced()
                ? Optional.empty()
                : Optional.of(describe(found, own) + "; if the voters are gone for good, run confab recover --backups "
                        + directory);
    }

    private static String describe(Newest found, State own) {
        return "a state as new as backup " + found.backup().file() + ", which has revision "
                + found.backup().revision() + " of " + found.lineage() + ", while this node has revision "
                + own.revision() + " of " + Lineage.of(own);
    }
}
