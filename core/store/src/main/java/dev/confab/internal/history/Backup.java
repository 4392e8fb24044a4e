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
 * revisions. Labels and all else that the cluster knows about the configuration are in the state. Immutable by agreement.
 *
 * @param base the revision before the first record
 * @param records of all commits from there to the state, oldest first
 * @param labelled copies, which may be of what was long before
 */
public record Backup(State state, long base, long baseMillis, List<byte[]> records, List<LabelSnapshot> labelled) {

    /** @throws MalformedException if the records do not lead to the state */
    public Backup {
        records = List.copyOf(records);
        labelled = List.copyOf(labelled);
        requireChained(state, base, records);
    }

    /** Returns a backup without a history. */
    public static Backup of(State state) {
        return new Backup(state, state.revision(), state.time().toEpochMilli(), List.of(), List.of());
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
        for (LabelSnapshot labelSnapshot : labelled) {
            segments.write(labelSnapshot);
        }
        List<RecordLocation.Kept> left = new ArrayList<>();
        records.forEach(bytes -> left.add(new RecordLocation.Kept(bytes)));
        long from = base;
        long fromMillis = baseMillis;
        while (!left.isEmpty()) {
            int written = segments.append(from, fromMillis, left).size();
            from += written;
            fromMillis = millisOf(from);
            left.subList(0, written).clear();
        }
    }

    long millisOf(long revision) {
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
