package dev.confab.internal.history;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongToIntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The reads of the past, as {@link History} describes them. Thread-safe; they block. */
sealed interface HistoryReads permits LocalReads, OnDemandReads {

    /** What errors call all namespaces together. */
    String STORE = "the store";

    long oldestReadable(String namespace);

    void requireReadable(String namespace, long revision);

    void requireStoreReadable(long revision);

    /** Whether that revision lies before the consecutive commits, and has no labelled copy. */
    boolean isBeforeHistory(String namespace, long revision);

    long revisionAt(String namespace, Instant time);

    Map<String, PastView> at(Map<String, Long> revisions);

    long recordBytesAt(String namespace, long revision);

    HistoryPage page(String namespace, @Nullable String key, HistoryRange range);

    void walk(Collection<String> namespaces, long upTo, Function<String, Consumer<PastCommit>> newConsumer);

    boolean hasHole();

    AuditPage audit(HistoryRange range, @Nullable Predicate<String> names);

    List<Integer> auditBytes(HistoryRange range, @Nullable Predicate<String> names, long bytesMax);

    Optional<Long> newestDropped(HistoryRange range);

    List<Long> revisions(String namespace, @Nullable String key, HistoryRange range);

    List<Integer> recordBytes(@Nullable String namespace, @Nullable String key, HistoryRange range, long bytesMax);

    List<CommitStamp> lastCommits(int max);

    /** Empty if the history lacks that commit. */
    Optional<CommitStamp> stamp(long revision);

    Optional<AuditEntry> scan(CommitStamp commit, Consumer<AuditChange> action);

    Backup backup();

    default Backup availableBackup(Path spool) {
        return backup();
    }

    /** Returns the sizes of the first of those commits: one, or as many as fit into that many bytes. */
    static List<Integer> fitting(List<Long> revisions, LongToIntFunction sizeOf, long bytesMax) {
        List<Integer> sizes = new ArrayList<>();
        long bytes = 0;
        for (long revision : revisions) {
            int size = sizeOf.applyAsInt(revision);
            bytes += size;
            if (bytes > bytesMax && !sizes.isEmpty()) {
                break;
            }
            sizes.add(size);
        }
        return sizes;
    }

    static UncheckedIOException unreadable(String what, IOException cause) {
        return new UncheckedIOException("the history of " + what + " could not be read", cause);
    }
}
