package dev.confab.internal.history;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.replica.CommitLog;
import dev.confab.internal.replica.DiskFailure;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.ReleasedText;
import dev.confab.internal.text.Shortage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What is known, together with the files in which it lies: they are read before the first look, and written when asked. Where there
 * are none it all stays in memory. Thread-safe; blocks on the disk, never with the lock of {@link LockedHistoryState} held.
 */
final class HistoryStore implements CommitLog {

    /** Above this, commits are written without waiting for the copy. */
    static final long UNFLUSHED_BYTES_MAX = 1 << 20;

    private static final Log log = Log.of(HistoryStore.class);
    private static final long NO_COPY = Long.MAX_VALUE;

    private final PeerId node;
    private final HistoryOptions options;
    private final LockedHistoryState lockedHistoryState;
    private final LabelSnapshotCopier labelled;
    private final BoundsCheck boundsCheck;
    private final @Nullable HistorySegments segments;

    /** Held while files are read or written; taken before the lock of {@link LockedHistoryState} where both are. */
    private final Object writing = new Object();

    private long filedGeneration = HistoryLoader.NO_GENERATION;

    /** The revision of the copy on disk, whose commit stays here. */
    private long copy = NO_COPY;

    /** Whether the next start needs what lies here behind the copy. */
    private boolean isFollowing;

    /** How many bytes had been written here when the copy was. */
    private long writtenAtCopy;

    /** How many bytes had been written here when {@link #append} last reported them. */
    private long writtenAtAppend;

    /** How many bytes of commits had been taken in when the last flush began. */
    private long takenAtFlush;

    private boolean hasFailed;
    private boolean isClosed;
    private volatile boolean hasLoaded;

    /** @param segments null where it stays in memory */
    HistoryStore(
            PeerId node,
            HistoryOptions options,
            LockedHistoryState lockedHistoryState,
            @Nullable HistorySegments segments) {
        this.node = node;
        this.options = options;
        this.lockedHistoryState = lockedHistoryState;
        this.labelled = new LabelSnapshotCopier(node, lockedHistoryState);
        this.boundsCheck = new BoundsCheck(node, options);
        this.segments = segments;
        this.hasLoaded = segments == null || !options.isOn();
    }

    void checkBounds() {
        synchronized (writing) {
            boundsCheck.begin();
        }
    }

    /** Whether the files were read, so that a look does not wait for them. */
    boolean hasLoaded() {
        return hasLoaded;
    }

    /**
     * As {@link LockedHistoryState#look}, after the files were read.
     *
     * @throws IllegalStateException if the history is off
     */
    <T> T look(Function<HistoryState, T> what) {
        load();
        return lockedHistoryState.look(what);
    }

    /** As {@link #look}, for what only throws. */
    void check(Consumer<HistoryState> what) {
        look(historyState -> {
            what.accept(historyState);
            return historyState;
        });
    }

    /** Copies the revisions that were labelled since. */
    void copyLabelled() {
        load();
        labelled.copy();
    }

    /** Reads what is on disk, once. */
    private void load() {
        if (!options.isOn()) {
            throw new IllegalStateException(
                    ReleasedText.NO_HISTORY.text() + "; start it without HistoryOptions.off(), or ask another");
        }
        if (hasLoaded || segments == null) {
            return;
        }
        synchronized (writing) {
            if (!hasLoaded) {
                filedGeneration = new HistoryLoader(node, lockedHistoryState, labelled, boundsCheck).load(segments);
                readKept(segments);
                lockedHistoryState.change(HistoryState::followLabels);
                hasLoaded = true;
            }
        }
    }

    /** A file that cannot be read is left for the next start, unless it is damaged. */
    private void readKept(HistorySegments files) {
        for (Path file : List.copyOf(files.newlyKept())) {
            try {
                Optional<KeptCommits.Part> part = KeptCommits.Part.read(file, options);
                if (part.isPresent()) {
                    lockedHistoryState.change(
                            historyState -> historyState.kept().add(part.get()));
                } else {
                    Files.delete(file);
                }
            } catch (IOException e) {
                DiskFailure.throwIfShortage(e);
                log.warn(
                        "[{}] could not read the earlier commits in {} ({}); check that disk",
                        node,
                        file,
                        e.getMessage());
            }
            files.newlyKept().remove(file);
        }
    }

    /** Forgets and deletes a kept file whose commits are damaged, or did not lead here. */
    void dropKept(Path file) throws IOException {
        lockedHistoryState.change(historyState -> historyState.kept().remove(file));
        Files.deleteIfExists(file);
    }

    /** Only when the commits that were copied back are on disk. */
    private void dropNeedlessKept(HistorySegments files) throws IOException {
        files.delete(look(state -> state.kept().isEmpty()
                        || (state.generation() != filedGeneration
                                && state.index().last() > state.index().base())
                ? List.of()
                : state.kept().takeNeedless(state.index(), state.latest())));
    }

    /** The copy on disk has the first revision, and what lies here leads on from it to the second. */
    void follow(long copied, long reached) {
        synchronized (writing) {
            copy = copied;
            isFollowing = reached > copied;
        }
    }

    @Override
    public long append(long from, long upTo) {
        if (segments == null || !options.isOn()) {
            return NOT_THERE;
        }
        synchronized (writing) {
            flush();
            long bytes = segments.writtenBytes() - writtenAtAppend;
            writtenAtAppend = segments.writtenBytes();
            boolean isThere = !hasFailed && isGoingOn(segments) && from >= 0 && segments.leads(from, upTo);
            isFollowing |= isThere;
            return isThere ? bytes : NOT_THERE;
        }
    }

    @Override
    public void onCopied(long revision) {
        synchronized (writing) {
            copy = revision;
            isFollowing = false;
            writtenAtCopy = segments == null ? 0 : segments.writtenBytes();
            flush();
        }
    }

    private boolean isGoingOn(HistorySegments files) {
        return look(historyState -> UnflushedCommits.isGoingOn(historyState, filedGeneration, files.last()));
    }

    /**
     * Keeps commits from piling up on the heap while the copy pauses after a slow write. After a failure or a snapshot it leaves them to the
     * next {@link #append}: until then the files belong to the old copy.
     */
    void flushIfLarge() {
        long taken = look(HistoryState::takenBytes);
        synchronized (writing) {
            boolean isLarge = taken - takenAtFlush > UNFLUSHED_BYTES_MAX;
            if (isLarge && segments != null && !hasFailed && !isClosed && isGoingOn(segments)) {
                flush();
            }
        }
    }

    /** Writes what is not on disk yet. A failure is logged once; what could not be written is tried again the next time. */
    void flush() {
        if (segments == null || !options.isOn()) {
            return;
        }
        synchronized (writing) {
            try {
                takenAtFlush = look(HistoryState::takenBytes);
                writeAll(segments);
                dropNeedlessKept(segments);
                labelled.write(segments);
                recovered();
            } catch (IOException | RuntimeException e) {
                failed(e);
            }
        }
    }

    private void writeAll(HistorySegments files) throws IOException {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = writeSome(files);
        }
    }

    /** Returns whether there is more. */
    private boolean writeSome(HistorySegments files) throws IOException {
        UnflushedCommits unflushedCommits =
                look(historyState -> UnflushedCommits.of(historyState, filedGeneration, files.last()));
        if (!unflushedCommits.goesOn() && isFollowing) {
            return false; // the next start would lose that; another copy is under way
        }
        if (!unflushedCommits.goesOn()) {
            files.forget();
            readKept(files);
        }
        List<RecordLocation.Kept> bodies = unflushedCommits.bodies();
        if (bodies.isEmpty()) {
            return false;
        }
        if (!unflushedCommits.goesOn()) {
            files.note(unflushedCommits.awaitsEarlier());
        }
        List<RecordLocation.Filed> filed = files.append(unflushedCommits.from(), unflushedCommits.fromMillis(), bodies);
        filedGeneration = unflushedCommits.generation();
        long needless =
                lockedHistoryState.lookBack(historyState -> unflushedCommits.settle(historyState.index(), filed));
        labelled.copy();
        boolean isTooMuch = writtenAtAppend - writtenAtCopy > 2 * BYTES_MAX; // the copy has failed for long
        files.dropThrough(isTooMuch ? needless : Math.min(needless, copy - 1));
        return filed.size() < bodies.size();
    }

    /** Puts commits before the first one, if they are still wanted there. Does nothing once it is closed. */
    void prepend(HistoryState.Wanted wanted, BackfillBatch backfillBatch, List<CommitRecord> commits)
            throws IOException {
        synchronized (writing) {
            if (isClosed) {
                return;
            }
            List<? extends RecordLocation> bodies = file(wanted, backfillBatch);
            lockedHistoryState.change(
                    historyState -> historyState.takeEarlier(wanted, backfillBatch.beforeMillis(), commits, bodies));
            State latest = lockedHistoryState.lookBack(HistoryState::latest);
            for (int i = 0; i < commits.size(); i++) {
                boundsCheck.add(wanted.generation(), commits.get(i).commit(), bodies.get(i), latest);
            }
            boundsCheck.warnIfExceeded(latest);
        }
    }

    private List<? extends RecordLocation> file(HistoryState.Wanted wanted, BackfillBatch backfillBatch)
            throws IOException {
        List<RecordLocation.Kept> bodies =
                backfillBatch.records().stream().map(RecordLocation.Kept::new).toList();
        if (segments == null) {
            return bodies;
        }
        writeAll(segments); // it is before what lies there that they are put
        boolean isAwaitingCopy = isFollowing && !isGoingOn(segments);
        if (isAwaitingCopy || !look(HistoryState::wanted).equals(Optional.of(wanted))) {
            return bodies;
        }
        segments.note(true);
        filedGeneration = wanted.generation();
        return segments.prepend(backfillBatch.before().revision(), backfillBatch.beforeMillis(), bodies);
    }

    /** Keeps a labelled revision that comes from a backup or a peer, if its label still exists and the node is still in that epoch. */
    void adopt(LabelSnapshot copy, Epoch epoch) {
        load();
        lockedHistoryState.takeIn();
        lockedHistoryState.change(historyState -> historyState.adopt(copy, epoch));
    }

    /** The commits that a peer has sent follow that head. */
    void noteBeforeEarliest(HistoryState.Wanted wanted, Head head) {
        lockedHistoryState.change(state -> state.noteBeforeEarliest(wanted, head));
    }

    /** Nobody has what is wanted. */
    void giveUp(HistoryState.Wanted wanted) {
        lockedHistoryState.change(historyState -> historyState.giveUp(wanted));
    }

    /** Where no more is wanted: notes that, and copies the labelled revisions to which the history leads by now. */
    void settle() throws IOException {
        synchronized (writing) {
            if (isClosed || lockedHistoryState.lookBack(HistoryState::wanted).isPresent()) {
                return;
            }
            lockedHistoryState.change(HistoryState::followLabels);
            if (segments != null) {
                segments.note(false);
                dropNeedlessKept(segments);
            }
        }
    }

    List<Path> files() {
        synchronized (writing) {
            return segments == null ? List.of() : segments.inUse();
        }
    }

    /** Whether it is written for the last time. */
    boolean isClosed() {
        synchronized (writing) {
            return isClosed;
        }
    }

    /** Writes the rest, and from then on nothing before it. */
    void close() {
        synchronized (writing) {
            isClosed = true;
            flush();
        }
    }

    private void recovered() {
        if (hasFailed) {
            hasFailed = false;
            log.info("[{}] writes its history to the disk again", node);
        }
    }

    private void failed(Exception e) {
        if (!hasFailed) {
            hasFailed = true;
            log.warn(
                    "[{}] could not write its history ({}); reads and writes go on, a restart would begin it anew; {}, it is tried again",
                    node,
                    e.getMessage(),
                    Shortage.textOr(e, "free space there or make it writable"),
                    DiskFailure.trace(e));
        }
    }
}
