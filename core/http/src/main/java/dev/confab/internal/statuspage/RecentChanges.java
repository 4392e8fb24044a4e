package dev.confab.internal.statuspage;

import dev.confab.gossip.wire.Head;
import dev.confab.history.AuditEntry;
import dev.confab.internal.history.CommitStamp;
import dev.confab.internal.history.History;
import dev.confab.internal.history.SealedAudit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.statuspage.StatusReport.Change;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The last changes of a node, read from its history by one thread at a time and kept for a while: many readers cost as little as one, and a
 * disk that does not answer holds up none of them. Thread-safe.
 */
final class RecentChanges {

    /** Among them are those that Confab made by itself, which are not shown. */
    private static final int COMMITS_READ = 30;

    /** What was refused changes no revision, so it is looked for again after that time, at least. */
    static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int CHANGES_MAX = 6;
    private static final long PATIENCE_MILLIS = 500;

    /** What was refused at a revision came after the commit of that revision. */
    private static final Comparator<Change> NEWEST_FIRST =
            Comparator.comparingLong(Change::revision).reversed().thenComparing(change -> change.refusal() == null);

    /** Each commit is read once. Used by one reading at a time. */
    private final Map<CommitStamp, Optional<Change>> scanned = new HashMap<>();

    private final History history;
    private final Executor thread;
    private final LongSupplier nanoTime;
    private CompletableFuture<Recent> reading = CompletableFuture.completedFuture(Recent.NONE);
    private volatile Recent last = Recent.NONE;

    /**
     * What was read.
     *
     * @param head of the node just before; null before the first reading
     * @param seals the prefixes whose values are hidden in the changes
     * @param untilNanos how long it is good if the head stays
     * @param note why there are no changes; null if there is nothing to say
     */
    record Recent(
            @Nullable Head head,
            Seals seals,
            long untilNanos,
            List<Change> changes,
            @Nullable String note) {
        private static final Recent NONE =
                new Recent(null, Seals.NONE, 0, List.of(), "The history is still being read");

        /** Returns the changes, without any value if a prefix may have been sealed since they were read. */
        List<Change> shown(Seals present, boolean hasValues) {
            return hasValues && present.equals(seals)
                    ? changes
                    : changes.stream().map(Change::withoutValues).toList();
        }
    }

    /** @param thread may block on the disk; never interrupted, as the history's files would be closed by that */
    RecentChanges(History history, Executor thread, LongSupplier nanoTime) {
        this.history = history;
        this.thread = thread;
        this.nanoTime = nanoTime;
    }

    /** The last changes as of that state; older ones if the disk is slow. */
    Recent at(State state) {
        Recent known = last;
        if (state.head().equals(known.head()) && nanoTime.getAsLong() - known.untilNanos() < 0) {
            return known;
        }
        try {
            return begin(state).get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return last;
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            return last;
        }
    }

    private synchronized CompletableFuture<Recent> begin(State state) {
        if (reading.isDone()) {
            reading = CompletableFuture.supplyAsync(() -> read(state), thread);
        }
        return reading;
    }

    private Recent read(State state) {
        Seals seals = state.seals();
        if (!seals.equals(last.seals())) {
            scanned.clear();
        }
        List<Change> changes = List.of();
        String note = null;
        try {
            changes = lastChanges(new SealedAudit(state));
        } catch (RuntimeException e) {
            note = "The history cannot be read here: " + e.getMessage();
        }
        last = new Recent(state.head(), seals, nanoTime.getAsLong() + KEPT_NANOS, changes, note);
        return last;
    }

    private List<Change> lastChanges(SealedAudit audit) {
        List<CommitStamp> commits = history.lastCommits(COMMITS_READ);
        scanned.keySet().retainAll(commits);
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < commits.size() && changes.size() < CHANGES_MAX; i++) {
            scanned.computeIfAbsent(commits.get(i), commit -> scan(commit, audit))
                    .ifPresent(changes::add);
        }
        long oldest = commits.size() < COMMITS_READ
                ? 0
                : commits.get(COMMITS_READ - 1).revision();
        history.refusalsSince(oldest).stream()
                .flatMap(refusal -> refused(audit.hide(refusal)).stream())
                .limit(CHANGES_MAX)
                .forEach(changes::add);
        return changes.stream().sorted(NEWEST_FIRST).limit(CHANGES_MAX).toList();
    }

    private Optional<Change> scan(CommitStamp commit, SealedAudit audit) {
        ChangeReader reader = new ChangeReader();
        return history.scan(commit, change -> reader.add(audit.hide(change))).flatMap(reader::change);
    }

    private static Optional<Change> refused(AuditEntry refusal) {
        ChangeReader reader = new ChangeReader();
        refusal.changes().forEach(reader::add);
        return reader.change(refusal);
    }
}
