package dev.confab.internal.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A log of records on disk, in files of one size, that knows what it promised to keep.
 *
 * <p>A record is durable when {@link #force} has returned after it was appended, not before. Then it is <em>promised</em>: its
 * owner may acknowledge it. Each record says up to where all was forced when it was written, so damage below that is noticed at
 * the next start without a second force. The last group has no such witness: where the log ends in bytes that are no record, one
 * file cannot tell a write that was cut off from an acknowledged one that was damaged, and the promise is then unknown, also
 * over further restarts, until {@link #settle} is called.
 *
 * <p>After a failed write, force or read it refuses everything with {@link JournalBrokenException}. A read fails also for a
 * record that was damaged since the start.
 *
 * <p>Confined to one thread for all that changes it; {@code read}, {@code termAt} and the accessors are thread-safe. A thread
 * that reads must not be interrupted: Java closes the file under it.
 */
public final class Journal implements AutoCloseable {

    private final Segments segments;
    private final JournalOptions options;
    private final List<String> findings;
    private final RecordFormat.Encoder encoder;
    private final RecentRecords tail = new RecentRecords();
    private final Object lock = new Object();
    private volatile AcknowledgedPosition acknowledgedPosition;
    private volatile Position last;
    private volatile Position forced;
    private volatile long lastIndex;
    private volatile @Nullable Throwable failure;
    private boolean isClosed;

    private Journal(
            Segments segments,
            JournalOptions options,
            List<String> findings,
            AcknowledgedPosition acknowledgedPosition,
            LogScan scan) {
        this.segments = segments;
        this.options = options;
        this.findings = List.copyOf(findings);
        this.acknowledgedPosition = acknowledgedPosition;
        last = scan.last();
        lastIndex = scan.lastIndex();
        forced = last.index() == lastIndex ? last : new Position(0, lastIndex);
        encoder = new RecordFormat.Encoder(options.recordBytesMax());
        tail.clear(lastIndex + 1);
    }

    /**
     * Opens the log of that directory or begins one at index 1. Damage is no failure: what stands before it is kept, and
     * {@link #findings} and {@link #acknowledgedPosition} tell.
     *
     * @throws IOException if the disk fails
     * @throws NewerFormatException if a later release wrote the log
     */
    public static Journal open(Disk disk, JournalOptions options) throws IOException {
        List<String> sentences = new ArrayList<>(DuplicateLogs.settle(disk));
        boolean hasManifest = disk.exists(Manifest.FILE_NAME);
        List<Long> found = disk.list().stream()
                .filter(SegmentFileName::isOne)
                .map(SegmentFileName::firstIndex)
                .toList();
        Manifest manifest = hasManifest ? Manifest.read(disk) : found.isEmpty() ? Manifest.EMPTY : null;
        List<Long> names = manifest != null ? manifest.segments() : found;
        long firstIndex = !names.isEmpty() ? names.get(0) : manifest != null ? manifest.firstIndex() : 1;
        LogScan scan = LogScan.of(disk, firstIndex, names);
        AcknowledgedPosition acknowledgedPosition = acknowledgedPositionOf(manifest, scan);
        Segments segments = Segments.open(disk, options.segmentBytes(), scan, firstIndex, acknowledgedPosition);
        sentences.addAll(describe(manifest, scan, acknowledgedPosition));
        return new Journal(segments, options, sentences, acknowledgedPosition, scan);
    }

    /** Without a manifest it is not known how far the log went, nor what an earlier start found out. */
    static AcknowledgedPosition acknowledgedPositionOf(@Nullable Manifest manifest, LogScan scan) {
        AcknowledgedPosition read = scan.acknowledgedPosition();
        return manifest == null
                ? new AcknowledgedPosition(read.atLeast(), false)
                : new AcknowledgedPosition(
                        Position.max(
                                read.atLeast(), manifest.acknowledgedPosition().atLeast()),
                        read.isKnown() && manifest.acknowledgedPosition().isKnown());
    }

    private static List<String> describe(
            @Nullable Manifest manifest, LogScan scan, AcknowledgedPosition acknowledgedPosition) {
        List<String> sentences = new ArrayList<>(scan.sentences());
        if (manifest == null) {
            sentences.add(Manifest.FILE_NAME + " is missing or damaged");
        }
        if (!acknowledgedPosition.isKeptBy(scan.last()) && !sentences.isEmpty()) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "kept records up to %d; acknowledged were those up to %d of term %d%s",
                    scan.lastIndex(),
                    acknowledgedPosition.atLeast().index(),
                    acknowledgedPosition.atLeast().term(),
                    acknowledgedPosition.isKnown() ? "" : " at least"));
        }
        return sentences;
    }

    /** What to tell the operator of what was found when this log was opened, one sentence each; empty if all was well. */
    public List<String> findings() {
        return findings;
    }

    /** The index of the first record it has, or would have. */
    public long firstIndex() {
        synchronized (lock) {
            return segments.firstIndex();
        }
    }

    /** The index of the last record; one less than {@link #firstIndex} where there is none. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Term and index of the last record; {@link Position#NONE} where there is none, also when a snapshot stands before it. */
    public Position last() {
        return last;
    }

    /**
     * Writes a record behind the last one; it takes the next index. Not durable. Where the file is full it forces that and
     * begins the next, which takes as long as writing a whole file.
     *
     * @throws IllegalArgumentException if the body is above {@code recordBytesMax}, or the term below the last one
     */
    public void append(long term, ByteBuffer body) throws IOException {
        requireOpen();
        int bytes = body.remaining();
        if (bytes > options.recordBytesMax()) {
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT, "a record must have at most %d bytes, has %d", options.recordBytesMax(), bytes));
        }
        if (term < last.term()) {
            throw new IllegalArgumentException(
                    String.format(Locale.ROOT, "the term must be >= %d, was %d", last.term(), term));
        }
        try {
            if (!segments.last().hasRoomFor(bytes)) {
                roll();
            }
            write(term, body);
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** Ends the last file early, so that {@link #compact} can soon drop what is in it; nothing where it has no record. */
    public void endFile() throws IOException {
        requireOpen();
        if (segments.last().firstIndex() > lastIndex) {
            return;
        }
        try {
            roll();
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** The old file is forced before the next is named: damage in it is then always below what the next one's head says. */
    private void roll() throws IOException {
        forceLast();
        synchronized (lock) {
            segments.add(new SegmentHeader(lastIndex + 1, forced), acknowledgedPosition);
        }
    }

    private void write(long term, ByteBuffer body) throws IOException {
        long index = lastIndex + 1;
        byte[] copy = new byte[body.remaining()];
        body.get(body.position(), copy);
        ByteBuffer encoded = encoder.encode(index, term, forced, body);
        body.position(body.limit());
        synchronized (lock) {
            segments.last().append(term, encoded);
            tail.add(new JournalRecord(index, term, ByteBuffer.wrap(copy)));
            last = new Position(term, index);
            lastIndex = index;
        }
    }

    /**
     * The record of that index, from memory where it is fresh.
     *
     * @throws IndexOutOfBoundsException if there is none
     * @throws IOException if the disk fails, or the record is damaged
     */
    public JournalRecord read(long index) throws IOException {
        requireOpen();
        synchronized (lock) {
            requireHeld(index);
            JournalRecord fresh = tail.get(index);
            if (fresh != null) {
                return fresh;
            }
            try {
                return segments.holding(index).read(index);
            } catch (IOException e) {
                throw broken(e);
            }
        }
    }

    /** The term of that record; without a look at the disk. */
    public long termAt(long index) {
        synchronized (lock) {
            requireHeld(index);
            return segments.holding(index).term(index);
        }
    }

    /**
     * Drops all records after that one; durable when it returns, and so is what is kept. To be called only at the word of the
     * leader of the present term, whose log has another record at the next index.
     *
     * <p>A promise that the log kept is then its new end. That is safe: of two logs that differ at an index none of the
     * later records is the same (Raft's log matching), so the leader has nothing of what is cut here; it has all that was
     * committed when it was elected; and what was acknowledged to an older leader but not committed by then, that leader can
     * never commit with this acknowledgement, for a commit needs the acknowledgements of its own term. To stay with the old
     * promise would not be safer, but could leave a group without a leader when this one dies: its records may have lower terms
     * than those that were cut. A promise that the log did <em>not</em> keep, or that is unknown, stays: it is about records
     * that were not here to be compared.
     */
    public void truncate(long newLastIndex) throws IOException {
        requireOpen();
        if (newLastIndex >= lastIndex) {
            return;
        }
        if (newLastIndex < firstIndex() - 1) {
            throw new IndexOutOfBoundsException(String.format(
                    Locale.ROOT, "the log begins at %d and cannot end at %d", firstIndex(), newLastIndex));
        }
        Position end = newLastIndex < firstIndex() ? Position.NONE : new Position(termAt(newLastIndex), newLastIndex);
        AcknowledgedPosition present = acknowledgedPosition;
        AcknowledgedPosition lowered = present.isKeptBy(last)
                ? new AcknowledgedPosition(end, true)
                : new AcknowledgedPosition(Position.max(present.atLeast(), end), present.isKnown());
        change(() -> segments.cut(newLastIndex, lowered));
        tail.truncate(newLastIndex);
        acknowledgedPosition = lowered;
        endAt(end, newLastIndex);
    }

    /**
     * Drops everything; the next record has that index. Durable when it returns. For a snapshot that takes the place of the
     * log. The promise stays as it was: the leader whose snapshot it is still has to send what was acknowledged beyond it.
     */
    public void reset(long firstIndex) throws IOException {
        requireOpen();
        if (firstIndex < 1) {
            throw new IllegalArgumentException("firstIndex must be >= 1, was " + firstIndex);
        }
        change(() -> segments.restart(firstIndex, acknowledgedPosition));
        tail.clear(firstIndex);
        endAt(Position.NONE, firstIndex - 1);
    }

    private void endAt(Position end, long index) {
        last = end;
        lastIndex = index;
        forced = new Position(end.term(), index);
    }

    /** Whether {@link #compact} of that index would drop anything. */
    public boolean isCompactable(long index) {
        return compactableIndex(index) > firstIndex();
    }

    /** The first index of the file that holds that index: all below it can be dropped. */
    public long compactableIndex(long index) {
        synchronized (lock) {
            return segments.holding(index).firstIndex();
        }
    }

    /** Drops the files below the one that holds the index. The last file stays. */
    public void compact(long index) throws IOException {
        requireOpen();
        change(() -> segments.compact(index, acknowledgedPosition));
    }

    /** Makes all that was appended durable, as far as the options ask for it, and promises it. Blocks for as long as the disk takes. */
    public void force() throws IOException {
        requireOpen();
        try {
            forceLast();
        } catch (IOException e) {
            throw broken(e);
        }
    }

    private void forceLast() throws IOException {
        Position target = last;
        if (forced.index() == lastIndex) {
            return;
        }
        if (options.isForced()) {
            segments.last().force();
        }
        forced = target;
        acknowledgedPosition = new AcknowledgedPosition(
                Position.max(acknowledgedPosition.atLeast(), target), acknowledgedPosition.isKnown());
    }

    /** The index up to which all is durable. */
    public long forcedIndex() {
        return forced.index();
    }

    /** What must be kept. Compare it with {@link #last}, or with the newest snapshot if that is further. */
    public AcknowledgedPosition acknowledgedPosition() {
        return acknowledgedPosition;
    }

    /**
     * The promise becomes known: a leader of the present term, or all other voters, have said that nothing counts beyond that
     * position. It does not fall below what is surely promised. Durable when it returns.
     */
    public void settle(Position atLeast) throws IOException {
        requireOpen();
        AcknowledgedPosition settled =
                new AcknowledgedPosition(Position.max(acknowledgedPosition.atLeast(), atLeast), true);
        if (!settled.equals(acknowledgedPosition)) {
            change(() -> segments.remember(settled));
            acknowledgedPosition = settled;
        }
    }

    /** Closes the files; forces nothing. May be called again. */
    @Override
    public void close() throws IOException {
        synchronized (lock) {
            if (!isClosed) {
                isClosed = true;
                if (failure == null) {
                    failure = new IOException("closed");
                }
                segments.close();
            }
        }
    }

    private interface Change {
        void make() throws IOException;
    }

    private void change(Change change) throws IOException {
        synchronized (lock) {
            try {
                change.make();
            } catch (IOException e) {
                throw broken(e);
            }
        }
    }

    private JournalBrokenException broken(IOException cause) {
        failure = cause;
        return new JournalBrokenException(cause);
    }

    private void requireOpen() throws JournalBrokenException {
        Throwable cause = failure;
        if (cause != null) {
            throw new JournalBrokenException(cause);
        }
    }

    private void requireHeld(long index) {
        if (index < segments.firstIndex() || index > lastIndex) {
            throw new IndexOutOfBoundsException(String.format(
                    Locale.ROOT, "record %d is not in the log of %d to %d", index, segments.firstIndex(), lastIndex));
        }
    }
}
