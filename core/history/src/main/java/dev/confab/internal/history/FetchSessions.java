package dev.confab.internal.history;

import dev.confab.history.HistoryUnavailableException;
import dev.confab.internal.replica.DelayedExecutor;
import dev.confab.internal.state.SystemNamespaces;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the reads of a node that fetches its history on demand, one at a time, which bounds its heap and its load on the voters. Reads that
 * follow each other, such as the pages of a list, share what they have found for a short time. Thread-safe.
 */
final class FetchSessions {

    static final Duration LIFETIME = Duration.ofSeconds(10);

    private static final Duration QUEUE_WAIT_MAX = Duration.ofMinutes(1);
    private static final int TRAILS_MAX = 64;
    private static final int ATTEMPTS_MAX = 5;

    private final HistoryStore own;
    private final Supplier<PeerFetcher> fetchers;
    private final DelayedExecutor timers;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final AtomicBoolean isExpiring = new AtomicBoolean();
    private volatile @Nullable Session current;

    interface Read<T> {
        T from(FetchedPast past) throws IOException;
    }

    /** A snapshot or a compaction ends a session. */
    private record Session(
            long generation, long compactedAt, FetchedCommits commits, Map<FetchedPast.TrailKey, Trail> trails) {}

    FetchSessions(HistoryStore own, Supplier<PeerFetcher> fetchers, DelayedExecutor timers) {
        this.own = own;
        this.fetchers = fetchers;
        this.timers = timers;
    }

    <T> T read(Read<T> read) {
        acquire();
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    return read.from(own.look(this::open));
                } catch (FetchedCommits.DroppedException e) {
                    if (attempt == ATTEMPTS_MAX) {
                        throw new HistoryUnavailableException("its peers dropped them while they were read");
                    }
                }
            }
        } catch (IOException e) {
            throw HistoryReads.unreadable(HistoryReads.STORE, e);
        } catch (Error e) {
            current = null; // a trail may be half changed
            throw e;
        } finally {
            lock.unlock();
            if (isExpiring.compareAndSet(false, true)) {
                timers.run(this::expire, LIFETIME);
            }
        }
    }

    /** A read that is under way goes on with its session. */
    private void expire() {
        isExpiring.set(false);
        current = null;
    }

    private void acquire() {
        try {
            if (!lock.tryLock(QUEUE_WAIT_MAX.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new HistoryUnavailableException(
                        "other reads have kept it busy for " + QUEUE_WAIT_MAX.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HistoryUnavailableException("the reading thread was interrupted");
        }
    }

    private FetchedPast open(HistoryState state) {
        long compactedAt =
                state.latest().namespace(SystemNamespaces.COMPACTIONS).revision();
        Session session = current;
        if (session == null || session.generation != state.generation() || session.compactedAt != compactedAt) {
            FetchedCommits commits = new FetchedCommits(own, state.generation(), fetchers.get());
            session = new Session(state.generation(), compactedAt, commits, new HashMap<>());
            current = session;
        } else if (session.trails.size() > TRAILS_MAX) {
            session.trails.clear();
        }
        return new FetchedPast(state.latest(), session.commits, session.trails);
    }
}
