package dev.confab.internal.backup;

import dev.confab.internal.history.Backup;
import dev.confab.internal.history.History;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.model.ChainMismatchException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster may be founded, and with which backup. {@link #check} and {@link #claim} block on the directory and run one at
 * a time; the rest is thread-safe.
 */
final class BackupRestore {

    private static final Log log = Log.of(BackupRestore.class);

    private final BackupContext context;
    private final BackupDirectory directory;
    private final HeartbeatWatch watch;
    private final BackupReader reader;

    private volatile BooleanSupplier mayContinue = () -> false;
    private volatile Optional<String> wait;
    private volatile String newestName = "";

    /** The last heartbeat of the cluster before this one. */
    private volatile @Nullable Heartbeat previous;

    BackupRestore(BackupContext context) {
        this.context = context;
        this.directory = context.directory();
        this.reader = new BackupReader(directory);
        this.watch = new HeartbeatWatch(context);
        this.wait = Optional.of("the backups in " + directory + " must be read first");
    }

    /** What must happen before a founding, as of the last check. It continues the sentence "to found a cluster, ". */
    Optional<String> waitsFor() {
        return wait;
    }

    void yieldTo(BooleanSupplier continuation) {
        mayContinue = continuation;
    }

    String newestName() {
        return newestName;
    }

    /** Watches the heartbeat while the directory is writable. Once it has stopped, reads the newest backup. */
    void check(Lineage own) throws IOException {
        try {
            prepare(watch.read(), own);
        } catch (IOException e) {
            watch.restart();
            throw e;
        }
    }

    /**
     * On the leader, before the first commit: takes the next generation, or rewrites its heartbeat if a founder has taken it already. From
     * then on no other founding can begin, however long the restore takes.
     *
     * @return empty while another cluster may be alive
     */
    Optional<Origin> claim(Lineage own) throws IOException {
        try {
            Heartbeat heartbeat = new Heartbeat(own, context.node().name(), 0, Heartbeat.Phase.OPEN);
            HeartbeatWatch.Reading reading = watch.read();
            if (!prepare(reading, own) || !take(reading, heartbeat)) {
                return Optional.empty();
            }
            State restored = load(directory.list()).map(Backup::state).orElse(State.EMPTY);
            return Optional.of(new Origin(own, restored));
        } catch (IOException e) {
            watch.restart();
            throw e;
        }
    }

    private boolean take(HeartbeatWatch.Reading reading, Heartbeat heartbeat) throws IOException {
        if (!reading.isOf(heartbeat.lineage())) {
            return new Claim(directory, reading, heartbeat).run();
        }
        directory.writeHeartbeat(reading.listing().generation(), heartbeat);
        return directory.list().claimed() == reading.listing().generation();
    }

    private boolean prepare(HeartbeatWatch.Reading reading, Lineage own) throws IOException {
        newestName = reading.listing().newest().map(StoredBackup::name).orElse("");
        directory.requireCurrent(reading.listing());
        directory.requireWritable(); // each time: on a full volume, a living leader is silent too
        if (reading.continuable().isPresent() && mayContinue.getAsBoolean()) {
            wait = Optional.of("the last one must be lost; but the cluster in " + directory
                    + " closed in order, so one pod continues it");
            dropBackup();
            return false;
        }
        if (!reading.isStopped() && !reading.isOf(own)) {
            wait = Optional.of(
                    "the heartbeat " + directory.heartbeat(reading.listing().claimed())
                            + " must stay unchanged for " + HeartbeatWatch.SILENCE.toSeconds()
                            + " s; if it keeps changing, a cluster of this name is alive, and this node must reach it");
            return false;
        }
        if (!reading.isOf(own)) {
            previous = reading.heartbeat().orElse(null);
        }
        load(reading.listing());
        wait = Optional.empty();
        return true;
    }

    private Optional<Backup> load(Listing listing) {
        if (listing.newest().isEmpty()) {
            reader.drop();
        }
        return listing.newest().map(reader::read);
    }

    /** Logs what the cluster began with, and hands the history in the backup to this node's. Returns whether it had read one. Does not block. */
    boolean onFirstCommit(Commit first, History history) {
        BackupReader.Loaded loaded = reader.take().orElse(null);
        if (loaded == null) {
            return false; // there is none, or this founder did not read it and gets the history from the others
        } else if (!follows(first, loaded.backup())) {
            loaded.backup().close();
            if (first.revision() == 1) {
                log.warn(
                        "[{}] the cluster began empty although {} exists: its leader has another directory or none."
                                + " To restore that backup, give all voters this directory and replace them all at once",
                        context.node(),
                        loaded.stored().file());
            }
            return true;
        }
        reader.reportMissingHistory(context, loaded);
        history.adopt(loaded.backup(), first);
        long revision = loaded.backup().state().revision();
        Duration age =
                Duration.between(loaded.stored().written(), context.clock().instant());
        log.warn(
                "[{}] restored backup {} at revision={}, written {} s ago, as {}; {}; {}{}",
                context.node(),
                loaded.stored().file(),
                revision,
                Math.max(0, age.toSeconds()),
                first.settings()
                        .map(settings -> "cluster " + settings.clusterId())
                        .orElse("a new cluster"),
                loss(revision),
                RestoredPermissions.describe(loaded.backup().state()),
                RestoredSchedules.in(loaded.backup().state(), context.clock().instant())
                        .describe());
        return true;
    }

    private static boolean follows(Commit first, Backup backup) {
        try {
            first.requireFollows(backup.state().head());
            return true;
        } catch (ChainMismatchException e) {
            return false;
        }
    }

    private String loss(long restored) {
        Heartbeat last = previous;
        if (last != null && last.revision() > restored) {
            return "later writes are lost: the old cluster had reached at least revision " + last.revision();
        }
        return last != null && last.isClosed() ? "the old cluster closed there" : "later writes, if any, are lost";
    }

    /** Frees the memory of the backup. */
    void dropBackup() {
        reader.drop();
    }
}
