package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.history.HistoryUnavailableException;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.CompactionRevisions;
import dev.confab.internal.state.SystemNamespaces;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The records of one generation of the history by revision, from this node if it has them, else from peers. Holds one batch and the
 * records that were used last. Cheapest if read from the newest to the oldest. Not thread-safe; blocks on the network.
 */
final class FetchedCommits {

    static final int BATCH_BYTES_MAX = 256 << 10;

    /** Each batch of a walk is that much larger than the last: a short walk fetches little, and a long one needs few round trips. */
    private static final int BATCH_BYTES_STEP = 2 << 10;

    private static final int CACHE_BYTES_MAX = 1 << 20;
    static final int SETTINGS_SEARCH_BYTES_MAX = 1 << 20;

    /** The first commit changes no key, and no history lists it. */
    static final long FOUNDING = 1;

    private final HistoryStore own;
    private final long generation;
    private final PeerFetcher peers;
    private final Map<Long, byte[]> cache = new LinkedHashMap<>();
    private long cacheBytes;
    private BackfillBatch batch = BackfillBatch.NONE;
    private int batchBytes;
    private OptionalLong base = OptionalLong.empty();
    private long dropped; // the newest commit that was found missing
    private long reached = Long.MAX_VALUE; // the oldest revision whose next commit a peer has sent
    private boolean hasSearchFailed;

    /** A read counted on a commit that the cluster has dropped, or this node has taken a snapshot. The read can be repeated. */
    static final class DroppedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    FetchedCommits(HistoryStore own, long generation, PeerFetcher peers) {
        this.own = own;
        this.generation = generation;
        this.peers = peers;
    }

    /** The revision after which this node has the commits itself. */
    long ownBase() {
        return look(state -> state.index().base());
    }

    /** The revision after which the cluster has agreed to keep the commits. */
    long agreedBase() {
        long floor = look(state -> CompactionRevisions.of(state.latest(), SystemNamespaces.ALL_NAMESPACES));
        return Math.min(ownBase(), Math.max(FOUNDING, floor));
    }

    /** The revision after which this node or its peers have the commits. Usually the agreed one, so the search gallops up from there. */
    long base() {
        if (base.isEmpty()) {
            long low = Math.max(dropped, agreedBase());
            long high = ownBase();
            for (long step = 0; low < high; ) {
                long probe = Math.min(low + step, (low + high) >>> 1);
                if (fetch(probe + 1, 0).isPresent()) {
                    high = probe;
                } else {
                    low = probe + 1;
                    step = Math.min(high, 2 * step + 1);
                }
            }
            base = OptionalLong.of(low);
        }
        return base.getAsLong();
    }

    /** As {@link #base}; the agreed one if the voters do not answer, which is waited for only once. */
    long baseOrAgreed() {
        try {
            if (base.isPresent() || !hasSearchFailed) {
                return base();
            }
        } catch (HistoryUnavailableException e) {
            hasSearchFailed = true;
        }
        return Math.max(dropped, agreedBase());
    }

    /** Whether the commits after that revision can be had. One voter is enough to show that; the {@link #base} may need all. */
    boolean reaches(long revision) {
        if (revision >= ownBase()) {
            return true;
        } else if (revision < Math.max(dropped, agreedBase())) {
            return false;
        }
        return revision >= reached || (base.isEmpty() && fetch(revision + 1, 0).isPresent()) || revision >= base();
    }

    /** The time of a revision that the history {@link #reaches}. */
    long millisOf(long revision) {
        OptionalLong known = look(state -> revision < state.index().base()
                ? OptionalLong.empty()
                : OptionalLong.of(state.index().millisOf(revision)));
        boolean isBeforeBatch = !batch.records().isEmpty() && batch.before().revision() == revision;
        return known.orElseGet(() -> (isBeforeBatch ? batch : require(revision + 1, 0)).beforeMillis());
    }

    CommitRecord record(long revision) {
        return CommitRecord.decode(bytes(revision));
    }

    byte[] bytes(long revision) {
        return ownBytes(revision)
                .or(() -> Optional.ofNullable(cache.get(revision)))
                .orElseGet(() -> remember(revision, fromBatch(revision)));
    }

    /** Returns the settings before that commit. It searches back through at most {@link #SETTINGS_SEARCH_BYTES_MAX} bytes of records. */
    Optional<ClusterSettings> settingsBefore(long revision) {
        long read = 0;
        for (long earlier = revision - 1; earlier > FOUNDING; earlier--) {
            boolean isInReach = read <= SETTINGS_SEARCH_BYTES_MAX && (earlier > ownBase() || earlier > baseOrAgreed());
            byte[] record = isInReach ? bytesIfAvailable(earlier).orElse(null) : null;
            if (record == null) {
                return Optional.empty();
            }
            Optional<ClusterSettings> found = settingsIn(record);
            if (found.isPresent()) {
                return found;
            }
            read += record.length;
        }
        return unlessUnavailable(this::founding).flatMap(FetchedCommits::settingsIn);
    }

    private static Optional<ClusterSettings> settingsIn(byte[] record) {
        return CommitRecord.decode(record).commit().settings();
    }

    /** For what only adds to a read, which must not fail for it in an outage. */
    Optional<byte[]> bytesIfAvailable(long revision) {
        return ownBytes(revision).or(() -> unlessUnavailable(() -> Optional.of(bytes(revision))));
    }

    /** The voters are waited for only once. */
    private Optional<byte[]> unlessUnavailable(Supplier<Optional<byte[]>> fetch) {
        try {
            return hasSearchFailed ? Optional.empty() : fetch.get();
        } catch (HistoryUnavailableException e) {
            hasSearchFailed = true;
            return Optional.empty();
        }
    }

    Optional<byte[]> founding() {
        return ownBytes(FOUNDING)
                .or(() -> fetch(FOUNDING, 0).map(only -> only.records().get(0)));
    }

    Optional<LabelSnapshot> labelled(LabelSnapshot.Place place) {
        return peers.labelled(head(), place);
    }

    private Optional<byte[]> ownBytes(long revision) {
        RecordLocation body = look(state -> HistoryState.body(state.stretches(), revision));
        return body instanceof RecordLocation.Kept kept ? Optional.of(kept.bytes()) : Optional.empty();
    }

    private byte[] fromBatch(long revision) {
        long after = batch.before().revision();
        if (revision <= after || revision > after + batch.records().size()) {
            batchBytes = Math.min(BATCH_BYTES_MAX, BATCH_BYTES_STEP + (revision <= after ? batchBytes : 0));
            batch = require(revision, batchBytes);
        }
        return batch.records().get((int) (revision - batch.before().revision() - 1));
    }

    private byte[] remember(long revision, byte[] record) {
        Iterator<byte[]> oldestFirst = cache.values().iterator();
        while (oldestFirst.hasNext() && cacheBytes + record.length > CACHE_BYTES_MAX) {
            cacheBytes -= oldestFirst.next().length + IndexEntry.OVERHEAD_BYTES;
            oldestFirst.remove();
        }
        cache.put(revision, record);
        cacheBytes += record.length + IndexEntry.OVERHEAD_BYTES;
        return record;
    }

    private BackfillBatch require(long upTo, long bytesMax) {
        Optional<BackfillBatch> found = fetch(upTo, bytesMax);
        if (found.isEmpty()) {
            if (reached < upTo - 1 && fetch(reached + 1, 0).isPresent()) {
                throw new HistoryUnavailableException(
                        "no peer can send revision " + upTo + ", although they have older ones");
            }
            dropped = Math.max(dropped, upTo);
            base = OptionalLong.empty();
            throw new DroppedException();
        }
        return found.get();
    }

    private Optional<BackfillBatch> fetch(long upTo, long bytesMax) {
        Optional<BackfillBatch> found = peers.commits(head(), upTo, bytesMax);
        reached = found.isPresent() ? Math.min(reached, upTo - 1) : reached;
        return found;
    }

    private Head head() {
        return look(state -> state.latest().head());
    }

    /** After a snapshot, the same revision may be another commit. */
    private <T> T look(Function<HistoryState, T> what) {
        return own.look(state -> {
            if (state.generation() != generation) {
                throw new DroppedException();
            }
            return what.apply(state);
        });
    }
}
