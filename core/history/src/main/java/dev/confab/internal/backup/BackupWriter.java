package dev.confab.internal.backup;

import dev.confab.internal.history.Backup;
import dev.confab.internal.history.History;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes heartbeats and backups of a founded cluster, as long as the highest generation is its own. Thread-safe; all but {@link #newest}
 * block on the directory.
 */
final class BackupWriter {

    private static final Log log = Log.of(BackupWriter.class);

    /** For how long a heartbeat that was given up is expected to arrive. */
    private static final Duration LATE_MAX = Duration.ofMinutes(1);

    private final BackupContext context;
    private final BackupDirectory directory;
    private final Semaphore beating = new Semaphore(1);
    private final Upload regular = new Upload();

    private volatile @Nullable Owned newest;
    private volatile @Nullable Owned lastRead;
    private volatile boolean isClosed;
    private volatile long settledNanos;
    private volatile Optional<String> unfinishedMove = Optional.empty();

    /** Set while this node may take the directory over from another cluster. */
    private volatile @Nullable HeartbeatWatch takeOver;

    private record Owned(StoredBackup backup, Lineage lineage) {}

    BackupWriter(BackupContext context) {
        this.context = context;
        this.directory = context.directory();
        this.settledNanos = context.nanos();
    }

    /** The newest backup of the state's lineage, as of the last call that read the directory. */
    Optional<StoredBackup> newest(State state) {
        return Optional.ofNullable(newest)
                .filter(found -> found.lineage().equals(Lineage.of(state)))
                .map(Owned::backup);
    }

    /** The command that finishes a move of the backups, as of the last write. Does not block. */
    Optional<String> unfinishedMove() {
        return unfinishedMove;
    }

    /** On a follower: checks that the leader writes to this directory. */
    void inspect(State state) throws IOException {
        Listing listing = directory.list();
        Lineage owner = owner(listing)
                .orElseThrow(() -> new IllegalStateException("the leader has no heartbeat in " + directory
                        + "; give all voters the option backups, with one directory or bucket that they share"));
        if (!owner.isSameCluster(Lineage.of(state))) {
            throw new IllegalStateException(
                    directory.location().describe() + " belongs to " + owner + ", not to " + Lineage.of(state)
                            + ", to which this node belongs: the leader has another backup location, or two clusters of this name are alive; see the leader's status");
        }
    }

    /** Writes an open heartbeat; nothing after {@link #stopBeats}. */
    void beat(State state) throws IOException {
        try {
            if (!isClosed) {
                beat(generation(state), state);
            }
        } catch (IOException e) {
            synchronized (this) {
                Optional.ofNullable(takeOver).ifPresent(HeartbeatWatch::restart);
            }
            throw e;
        }
    }

    private void beat(long generation, State state) throws IOException {
        if (isClosed || !beating.tryAcquire()) {
            return;
        }
        long repeated = directory.repeatedWrites();
        boolean isSettled = false;
        try {
            writeHeartbeat(generation, state, Heartbeat.Phase.OPEN);
            isSettled = directory.repeatedWrites() == repeated;
        } finally {
            settledNanos = isSettled ? settledNanos : context.nanos() + LATE_MAX.toNanos();
            beating.release();
        }
    }

    /** Ends the open heartbeats. Returns false if one may still arrive after that wait. */
    boolean stopBeats(long waitNanos) throws InterruptedException {
        isClosed = true;
        return beating.tryAcquire(waitNanos, TimeUnit.NANOSECONDS) && areBeatsSettled();
    }

    /** False while a heartbeat that was given up may still arrive. */
    boolean areBeatsSettled() {
        return context.nanos() - settledNanos >= 0;
    }

    /** The newest backup, if it has reached that state. Does not block. */
    Optional<StoredBackup> current(State state) {
        return newest(state).filter(found -> found.revision() >= state.revision());
    }

    /** Writes and closes a backup, unless there is a {@link #current} one. Returns the generation. */
    long write(State state, Supplier<Backup> source) throws IOException {
        long generation = generation(state);
        if (current(state).isEmpty()) {
            try (Backup backup = source.get()) {
                requireReached(state, backup);
                write(generation, backup, context.clock().instant(), regular);
            }
        }
        return generation;
    }

    /** A backup that lacks the history must not push out those that have it. */
    void prune(long generation, State state, History history) throws IOException {
        if (!history.isOn() || newest(state).filter(directory::hasHistory).isPresent()) {
            directory.prune(generation);
        }
    }

    void allowTakeOver() {
        takeOver = new HeartbeatWatch(context);
    }

    /** Ends the regular backups, also one under way, which would share the link with the last one. Does not block. */
    void cancelRegularUploads() {
        regular.cancel();
    }

    /** Throws an {@link IllegalStateException} if the backup is behind that state. */
    static void requireReached(State state, Backup backup) {
        if (!Lineage.of(backup.state()).equals(Lineage.of(state))
                || backup.state().revision() < state.revision()) {
            throw new IllegalStateException("the history is at "
                    + backup.state().head() + " but " + state.head() + " is to be backed up; retrying");
        }
    }

    void write(long generation, Backup backup, Instant time, Upload upload) throws IOException {
        StoredBackup written = directory.write(generation, backup, time, upload);
        newest = new Owned(written, Lineage.of(backup.state()));
        log.debug("[{}] wrote backup {}", context.node(), written.file());
    }

    /** Returns this cluster's generation. It begins one in an empty directory, and after a recovery, which may reuse revisions. */
    long generation(State state) throws IOException {
        Listing listing = directory.list();
        boolean isOwn = owner(listing).equals(Optional.of(Lineage.of(state)));
        long generation = isOwn ? listing.generation() : takeGeneration(state);
        takeOver = null;
        unfinishedMove = directory.moveMarker(listing).map(move -> move.finishCommand(directory));
        return generation;
    }

    private synchronized long takeGeneration(State state) throws IOException {
        Lineage own = Lineage.of(state);
        Listing listing = directory.list();
        Lineage owner = owner(listing).orElse(null);
        long generation = listing.generation();
        if (!own.equals(owner)) {
            if (owner != null && !succeeds(state, owner, listing)) {
                requireStopped(owner, state);
            }
            generation = listing.claimed() + 1;
            begin(generation, state);
            log.info("[{}] begins the backups of {} in {}", context.node(), own, directory);
        }
        return generation;
    }

    /** An epoch that began on a copy of the directory must not outrank the cluster that went on here. */
    private static boolean succeeds(State state, Lineage owner, Listing listing) {
        long revision = listing.newest().map(StoredBackup::revision).orElse(1L);
        return Lineage.of(state).succeeds(owner)
                && new Timeline(state).locate(owner.epoch(), revision).isReachedOrReplaced();
    }

    /** Needs no {@link Claim}: this cluster takes writes already. */
    private void begin(long generation, State state) throws IOException {
        if (!directory.createHeartbeat(generation)) {
            throw new IllegalStateException("another node has just claimed " + directory + "; retrying");
        }
        try {
            writeHeartbeat(generation, state, Heartbeat.Phase.OPEN);
        } catch (IOException | Error e) {
            if (directory.location() instanceof BackupLocation.Directory) { // an upload may still arrive
                directory.deleteHeartbeat(generation);
            }
            throw e;
        }
    }

    private void requireStopped(Lineage owner, State state) throws IOException {
        HeartbeatWatch watch = takeOver;
        if (watch == null) {
            throw superseded(owner, state);
        }
        directory.requireWritable();
        if (!watch.read().isStopped()) {
            throw new IllegalStateException(directory.location().describe() + " belongs to " + owner
                    + " until its heartbeat has stayed unchanged for " + HeartbeatWatch.SILENCE.toSeconds()
                    + " s; if it keeps changing, that cluster is alive: stop it");
        }
    }

    /** To whom the highest generation belongs; empty if there are no files. Notes its newest backup. */
    private Optional<Lineage> owner(Listing listing) throws IOException {
        long generation = listing.generation();
        Optional<StoredBackup> backup = listing.newestOfGeneration();
        Optional<Lineage> owner = directory
                .latestHeartbeat(listing)
                .flatMap(text -> Heartbeat.decode(text, directory.heartbeat(generation)))
                .map(Heartbeat::lineage)
                .or(() -> backup.map(this::lineageIn));
        if (owner.isEmpty() && generation > 0) {
            throw new IllegalStateException("heartbeat " + directory.heartbeat(generation)
                    + " is damaged; delete it if no other cluster of this name is alive");
        }
        newest = owner.flatMap(lineage -> backup.map(found -> new Owned(found, lineage)))
                .orElse(null);
        return owner;
    }

    private Lineage lineageIn(StoredBackup backup) {
        Owned read = lastRead;
        if (read == null || !read.backup().equals(backup)) {
            read = new Owned(
                    backup, Lineage.of(directory.summarize(backup.name()).state()));
            lastRead = read;
        }
        return read.lineage();
    }

    private IllegalStateException superseded(Lineage owner, State state) {
        return new IllegalStateException(directory.location().describe() + " belongs to " + owner + ", so "
                + Lineage.of(state)
                + ", to which this node belongs, writes no backups; two clusters of this name may be alive. Either save this one with"
                + " `confab backup` and stop it, or stop the other one and move " + directory.filePattern() + " away");
    }

    void writeHeartbeat(long generation, State state, Heartbeat.Phase phase) throws IOException {
        directory.writeHeartbeat(
                generation, new Heartbeat(Lineage.of(state), context.node().name(), state.revision(), phase));
    }
}
