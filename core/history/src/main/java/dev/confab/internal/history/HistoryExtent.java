package dev.confab.internal.history;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.CompactionRevisions;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures commits, in any order, to find the bounds that keep them. What the cluster has compacted does not count. Not thread-safe. */
public final class HistoryExtent {

    /** As {@code confab node} reads {@code MB}; Spring reads more. */
    private static final long MEGABYTE = 1_000_000;

    private final Map<String, Integer> commits = new HashMap<>();
    private Instant oldest = Instant.MAX;
    private long bytes;

    /** Measures the history of that backup. Blocks on the disk. */
    public static HistoryExtent of(Backup backup) {
        HistoryExtent extent = new HistoryExtent();
        for (byte[] record : backup.records()) {
            extent.add(CommitRecord.decode(record).commit(), record.length, backup.state());
        }
        return extent;
    }

    void add(Commit commit, int recordBytes, State latest) {
        if (commit.revision() > CompactionRevisions.of(latest, SystemNamespaces.ALL_NAMESPACES)) {
            bytes += recordBytes + IndexEntry.OVERHEAD_BYTES;
        }
        for (String namespace : commit.changesByNamespace().keySet()) {
            if (commit.revision() > CompactionRevisions.of(latest, namespace)) {
                commits.merge(namespace, 1, Integer::sum);
                oldest = commit.time().isBefore(oldest) ? commit.time() : oldest;
            }
        }
    }

    /** Returns the least value for each of those bounds that is too small at that time, such as {@code history.age=366d}. */
    public List<String> neededBeyond(HistoryOptions bounds, Instant now) {
        List<String> needed = new ArrayList<>();
        Duration age = oldest.isBefore(now) ? Duration.between(oldest, now) : Duration.ZERO;
        if (age.compareTo(bounds.ageMax()) > 0) {
            needed.add("history.age=" + (age.toDays() + 1) + "d");
        }
        int most = commits.values().stream().reduce(0, Math::max);
        if (most > bounds.commitsMax()) {
            needed.add("history.commits=" + most);
        }
        if (bytes > bounds.bytesMax()) {
            needed.add("history.size=" + (bytes / MEGABYTE + 1) + "MB");
        }
        return needed;
    }
}
