package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A state and the commits that led to it, as far back as the node that was asked remembers all of them, and its copies of labelled
 * revisions. Labels and all else that the cluster knows about the configuration are in the state. The lists may be
 * {@link BackupParts}, whose files stay open until this is closed or collected; the state can still be used then. Thread-safe.
 *
 * @param base the revision before the first record
 * @param records of all commits from there to the state, oldest first
 * @param labelled encoded copies, which may be of what was long before
 * @param omissions what could not be fetched for it, and why; a file does not store them
 */
public record Backup(
        State state,
        long base,
        long baseMillis,
        List<byte[]> records,
        List<byte[]> labelled,
        List<String> omissions,
        Runnable onClose)
        implements AutoCloseable {

    /** @throws MalformedException if the records do not lead to the state */
    public Backup {
        requireChained(state, base, records);
    }

    /** Returns a backup without a history. */
    public static Backup of(State state) {
        return of(state, List.of());
    }

    /** Returns a backup with labelled revisions, but without commits. */
    public static Backup of(State state, List<byte[]> labelled) {
        return new Backup(
                state, state.revision(), state.time().toEpochMilli(), List.of(), labelled, List.of(), () -> {});
    }

    /** Returns this backup with those omissions. */
    Backup lacking(List<String> omitted) {
        return omitted.isEmpty()
                ? this
                : new Backup(state, base, baseMillis, records, labelled, List.copyOf(omitted), onClose);
    }

    /** The oldest revision that can be read in it. */
    public long oldest() {
        return base == 0 && !records.isEmpty() ? 1 : base;
    }

    /**
     * Puts the history into that directory, where {@link History#in} will look for it, in place of what is there. Blocks on the
     * disk.
     *
     * @throws dev.confab.internal.disk.NewerFormatException if a later release wrote what is there
     */
    public void writeHistory(Path directory, PeerId node, HistoryOptions options) throws IOException {
        HistorySegments.requireKnownFormats(directory);
        HistorySegments segments = new HistorySegments(node, directory, options.bytesMax());
        segments.clear(); // also for a backup without history: the node would follow the commits that are there
        for (byte[] copy : labelled) {
            segments.write(LabelSnapshot.decode(copy));
        }
        for (int done = 0; done < records.size(); ) {
            List<RecordLocation.Kept> batch = new ArrayList<>();
            for (int i = done, bytes = 0; i < records.size() && bytes < PeerReads.ANSWER_BYTES_MAX; i++) {
                batch.add(new RecordLocation.Kept(records.get(i)));
                bytes += batch.get(i - done).length();
            }
            done += segments.append(base + done, millisOf(base + done), batch).size();
        }
    }

    @Override
    public void close() {
        onClose.run();
    }

    long millisOf(long revision) {
        if (revision == base) {
            return baseMillis;
        }
        return CommitRecord.decode(records.get((int) (revision - base - 1)))
                .commit()
                .time()
                .toEpochMilli();
    }

    private static void requireChained(State state, long base, List<byte[]> records) {
        long expected = base;
        for (byte[] bytes : records) {
            Head head = CommitRecord.head(bytes);
            expected++;
            if (head.revision() != expected || expected == state.revision() && !head.equals(state.head())) {
                throw new MalformedException("its history has " + head + " where revision " + expected
                        + " on the way to " + state.head() + " was expected");
            }
        }
        if (expected != state.revision()) {
            throw new MalformedException("its history ends at revision " + expected + ", its state is " + state.head());
        }
    }

    /** Where it leads, and how much history it has. */
    @Override
    public String toString() {
        return "Backup[" + state.head() + " with " + records.size() + " commits]";
    }
}
