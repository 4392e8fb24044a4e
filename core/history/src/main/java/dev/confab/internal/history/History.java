package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryGoneException;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.KeyMove;
import dev.confab.history.PastCommit;
import dev.confab.history.PastStore;
import dev.confab.history.PastView;
import dev.confab.internal.disk.NewerFormatException;
import dev.confab.internal.replica.CommitLog;
import dev.confab.internal.replica.DelayedExecutor;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.CompactionRevisions;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.OrderRecords;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.ReleasedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The commits that this node applied, with the values that they replaced: bounded, the oldest goes, when the cluster agrees to let go
 * of it, or far beyond the bounds by itself: see {@link HistoryOptions}. It has no part in any write. After a snapshot it begins anew,
 * for the commits in between never came here; then it asks peers for them, and what they tell is put before the rest, if it leads
 * there by the chain. What it had on its disk is {@linkplain KeptCommits kept}: it can be read, and is put back when the hole is filled.
 *
 * <p>Where the node has a disk the bodies of the commits lie there, and here is an index. They are written before the copy
 * of the configuration is, so that they lead to it: after a restart the history goes on where the copy does, if it has the commit
 * that the copy ends with, by epoch, revision and chain, and begins anew if not.
 *
 * <p>A node that never votes may instead keep only the newest commits, and {@linkplain #fetchOnDemand fetch} others for each read.
 *
 * <p>Thread-safe. The node loop puts what it applied into a queue, no more; but for the time of one index look-up where very many
 * wait. Reads may block on the disk, and those of the first moments until it is read.
 */
public final class History implements ReplicaObserver, AutoCloseable {

    /** How many steps may wait before the node loop takes them in itself. */
    static final int WAITING_MAX = 10_000;

    private static final Log log = Log.of(History.class);
    private static final Duration DELAY = Duration.ofMillis(50);
    private static final Duration CUT_REPORTED_FOR = Duration.ofHours(1);

    /** Until it reads its files, if nobody asks before: an application that starts has better use for the processors. */
    static final Duration START_DELAY = Duration.ofMillis(1_500);

    private final PeerId node;
    private final HistoryOptions options;
    private final DelayedExecutor disk;
    private final RejectedRequests rejectedRequests = new RejectedRequests();
    private final LockedHistoryState lockedHistoryState;
    private final HistoryStore historyStore;
    private final @Nullable CommitTail tail;
    private final LocalReads localReads;
    private final PeerReads peerReads;
    private final PeerRequestHandler answers;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final Runnable takeIn = this::takeIn;
    private volatile HistoryReads reads;
    private @Nullable Replica replica;
    private State queued = State.EMPTY; // confined to the node loop
    private volatile Optional<Overdue> overdue = Optional.empty();
    private volatile long boundsRevision;

    /** Begins what is still to be asked of peers, see {@link #fillFrom}. Blocks on the disk. */
    private volatile @Nullable Backfills backfill;

    private volatile Instant cutReportedUntil = Instant.MIN;
    private volatile String cutReport = "";

    /** A compaction counts only while the cluster has the bounds by which it was chosen. */
    private record Overdue(Command.Compact compaction, long boundsRevision) {}

    private record Backfills(Backfill commits, LabelBackfill labels) {
        CompletableFuture<Void> begin() {
            return labels.begin(commits.begin());
        }

        boolean isFilling() {
            return !commits.isAlone() && (commits.isFilling() || labels.isFilling());
        }

        /** For those who wait: a new node may have finished a round before it knew any voter. */
        CompletableFuture<Void> beginWithAllVoters() {
            commits.askNewVoters();
            labels.askNewVoters();
            return begin();
        }
    }

    private History(
            PeerId node,
            HistoryOptions options,
            State initial,
            @Nullable HistorySegments segments,
            DelayedExecutor disk) {
        this.node = node;
        this.options = options;
        this.disk = disk;
        this.boundsRevision = ClusterBounds.revision(initial);
        this.lockedHistoryState = new LockedHistoryState(new HistoryState(node, options, initial, segments != null));
        this.historyStore = new HistoryStore(node, options, lockedHistoryState, segments);
        this.tail = options.isOn() || segments == null ? null : new CommitTail(node, segments);
        this.localReads = new LocalReads(historyStore, rejectedRequests);
        this.reads = localReads;
        this.peerReads = new PeerReads(historyStore);
        this.answers = new PeerRequestHandler(peerReads, disk);
    }

    /** Returns a history in memory. */
    public static History inMemory(PeerId node, HistoryOptions options, State initial, DelayedExecutor disk) {
        return new History(node, options, initial, null, disk);
    }

    /**
     * Returns a history whose bodies lie in that directory, made if missing; what is in it is read before anything else is. If a later
     * release wrote there, that stays as it is, for when it is started again, and this one keeps its history in memory: other nodes
     * may have what it lacks, and nothing but reads of the past depends on it.
     *
     * @param initial where the replica starts
     */
    public static History in(Path directory, PeerId node, HistoryOptions options, State initial, DelayedExecutor disk) {
        try {
            HistorySegments.requireKnownFormats(directory);
        } catch (NewerFormatException e) {
            log.warn("[{}] leaves its history on disk as it is, and keeps one in memory: {}", node, e.getMessage());
            return inMemory(node, options, initial, disk);
        } catch (IOException e) {
            log.debug("[{}] could not look at its history; whoever reads it says why", node, e);
        }
        return new History(node, options, initial, new HistorySegments(node, directory, options.bytesMax()), disk);
    }

    /**
     * Returns where the commits in that directory lead on from a copy of the configuration; the copy itself where none follows it. Blocks
     * on the disk; writes nothing.
     */
    public static State follow(State copy, Path directory, PeerId node) {
        return CommitReplay.after(copy, directory, node);
    }

    /** The files of this history as what follows that copy on disk, which led to where this history began. */
    public CommitLog following(State copy) {
        if (tail != null) {
            return tail;
        }
        historyStore.follow(
                copy.revision(),
                lockedHistoryState.lookBack(HistoryState::latest).revision());
        return historyStore;
    }

    /**
     * Asks those from now on for what was before the history began anew, and puts it before the rest as it comes. Call it once, before
     * the first step.
     */
    public void fillFrom(PeerHistories peers) {
        lockedHistoryState.change(HistoryState::peersCame);
        Backfill commits =
                new Backfill(node, historyStore, peerReads, peers, disk, options.bytesMax() / HistorySegments.SEGMENTS);
        backfill = new Backfills(commits, new LabelBackfill(node, historyStore, peers, disk));
        later(takeIn, START_DELAY);
    }

    /**
     * In place of {@link #fillFrom}, for a history in memory: keeps only the newest commits, and asks those peers for what a read needs
     * beyond them. Reads then block on the network, and may throw {@link dev.confab.history.HistoryUnavailableException}.
     */
    public void fetchOnDemand(PeerHistories peers, LongSupplier nanoTime) {
        lockedHistoryState.change(state -> state.keepOnlyNewest(options));
        reads = new OnDemandReads(
                new FetchSessions(historyStore, () -> new PeerFetcher(peers, nanoTime), this::later), rejectedRequests);
    }

    /**
     * Blocks until this history reaches back as far as those of the voters and a few other peers and has their labelled revisions, or the time is over, or the thread is interrupted, which it
     * stays then.
     *
     * @return whether it does
     * @throws IllegalStateException where the history is off
     */
    public boolean awaitEarlier(Duration atMost) {
        Backfills filling = backfill;
        if (filling == null) {
            return historyStore.look(HistoryState::wanted).isEmpty();
        }
        try {
            filling.beginWithAllVoters().get(atMost.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /** As {@link #awaitEarlier}, without blocking and without a time limit. Completes on any thread; at once if the history is off. */
    public CompletableFuture<Void> whenFilled() {
        Backfills filling = backfill;
        return filling == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.completedFuture(filling)
                        .thenComposeAsync(Backfills::beginWithAllVoters, task -> disk.run(task, Duration.ZERO));
    }

    /**
     * Answers another node, which lacks what was before its own history. Reads on the disk's thread, for a few at a time. Thread-safe;
     * does not block.
     *
     * @return a future that fails if this node keeps no history or only its newest part, may still get that part of it, or is answering others
     */
    public CompletableFuture<byte[]> answer(byte[] question) {
        Backfills filling = backfill;
        boolean isFilling = filling != null && filling.isFilling();
        boolean isOnDemand = reads instanceof OnDemandReads;
        return answers.answer(question).thenApply(own -> {
            boolean isEmpty = PeerRequestHandler.isEmpty(own);
            if (isEmpty && isFilling) {
                throw new IllegalStateException(ReleasedText.HISTORY_FILLING.text());
            }
            if (isEmpty && isOnDemand) { // an empty answer would be taken for the beginning of the history
                throw new IllegalStateException(ReleasedText.NO_HISTORY.text() + " that old; ask another node");
            }
            return own;
        });
    }

    /** Blocks for at most that time, and returns whether a peer has asked since the last call or is being answered. Keeps an interrupt. */
    public boolean awaitQuestion(Duration atMost) {
        try {
            return answers.awaitQuestion(atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** For a node that may lead: warns if its bounds drop much of the history that it starts with. Call it before the first step. */
    public void checkBounds() {
        historyStore.checkBounds();
    }

    /** Observes that replica, whose recent commits make up for notifications that were cut short. */
    public void observe(Replica source) {
        replica = isOn() ? source : null;
        queued = isOn() ? source.state() : queued;
        source.observe(this);
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        if (overdue.isPresent() && !CompactionRevisions.raised(commit).isEmpty()) {
            overdue = Optional.empty(); // until it is known what is left
        }
        queue(new ReplicaStep(before, commit, after));
    }

    @Override
    public void onJumped(State before, State after) {
        isScheduled.set(false); // scheduling may be what was cut short
        if (replica != null
                && (queued.revision() == 0
                        || queued.head().epoch().equals(after.head().epoch()))) {
            for (var missed : replica.after(queued.revision(), Long.MAX_VALUE).orElse(List.of())) {
                Commit commit = missed.commit();
                onApplied(queued, commit, commit.head().equals(after.head()) ? after : queued.apply(commit));
            }
        }
        queue(ReplicaStep.jump(after));
    }

    private void queue(ReplicaStep step) {
        if (tail != null) {
            tail.add(step);
        }
        if (!options.isOn()) {
            return;
        }
        boundsRevision = ClusterBounds.revision(step.after());
        int waiting = lockedHistoryState.add(step);
        queued = step.after();
        if (waiting <= WAITING_MAX) {
            if (isScheduled.compareAndSet(false, true)) {
                later(takeIn, DELAY);
            }
        } else if (historyStore.hasLoaded()) {
            lockedHistoryState.takeIn();
        } else {
            // a disk that does not answer must not hold up the node loop, nor fill the memory
            lockedHistoryState.waitOnlyFor(ReplicaStep.jump(step.after()));
        }
    }

    private void later(Runnable task, Duration delay) {
        try {
            disk.run(task, delay);
        } catch (RejectedExecutionException e) {
            log.debug("[{}] the disk's thread has ended; who reads takes the rest in", node, e);
        }
    }

    private void takeIn() {
        isScheduled.set(false);
        historyStore.copyLabelled();
        historyStore.flushIfLarge();
        noteEarlyCut();
        overdue = historyStore.look(state -> policy(state)
                .in(state)
                .map(compaction -> new Overdue(compaction, ClusterBounds.revision(state.latest()))));
        Backfills filling = backfill;
        if (filling != null) {
            var unused = filling.begin();
        }
    }

    private CompactionPolicy policy(HistoryState state) {
        return new CompactionPolicy(ClusterBounds.ofLeader(options, state.latest()));
    }

    private void noteEarlyCut() {
        Optional<EarlyCut> found =
                historyStore.look(state -> state.latest().time().isBefore(cutReportedUntil)
                        ? Optional.empty()
                        : EarlyCut.of(state, policy(state).byBytes(state.index())));
        found.ifPresent(cut -> {
            cutReport = cut.describe(authorOf(cut.largest()));
            cutReportedUntil = cut.time().plus(CUT_REPORTED_FOR);
            log.warn("[{}] {}", node, cutReport);
        });
    }

    private String authorOf(CommitStamp commit) {
        try {
            return localReads.scan(commit, change -> {}).map(AuditEntry::author).orElse("?");
        } catch (UncheckedIOException e) {
            return "?"; // whoever reads the history learns why
        }
    }

    /** Says for an hour that the bound on bytes has dropped commits of the last week, or else that peers cannot fill a hole. Does not block. */
    public Optional<String> problem(Instant now) {
        Backfills filling = backfill;
        return now.isBefore(cutReportedUntil)
                ? Optional.of(cutReport)
                : Optional.ofNullable(filling == null ? null : filling.commits().problem());
    }

    /** The files of commits that it has written or read, and not dropped. Blocks on the disk. */
    public List<Path> files() {
        return historyStore.files();
    }

    /** How many steps wait to be taken in. */
    int waiting() {
        return lockedHistoryState.waiting();
    }

    /** Whether this node keeps one. */
    public boolean isOn() {
        return options.isOn();
    }

    /**
     * What this history, being past its bounds, would have the cluster let go of, as of a moment ago; empty where it is off. Does not
     * block.
     */
    public Optional<Command.Compact> overdue() {
        return overdue.filter(due -> due.boundsRevision() == boundsRevision).map(Overdue::compaction);
    }

    /** The oldest revision at which that namespace can be read on this node. */
    public long oldestReadable(String namespace) {
        return reads.oldestReadable(namespace);
    }

    /**
     * Does nothing where that namespace can be read at that revision.
     *
     * @throws HistoryGoneException where the history does not reach back that far
     * @throws IllegalArgumentException where this node has not come to that revision
     * @throws IllegalStateException where the history is off
     */
    public void requireReadable(String namespace, long revision) {
        reads.requireReadable(namespace, revision);
    }

    /**
     * Returns that namespace as it was at that revision. Costs time in proportion to the keys that changed since, one record read
     * for each commit that was the first to change one.
     *
     * @throws HistoryGoneException where the history does not reach back that far
     * @throws IllegalArgumentException where this node has not come to that revision
     * @throws IllegalStateException where the history is off
     * @throws UncheckedIOException where a record cannot be read
     */
    public PastView at(String namespace, long revision) {
        return at(Map.of(namespace, revision)).get(namespace);
    }

    /** As {@link #at(String, long)} for each of those namespaces at its revision, in that order; together they cost less. */
    public Map<String, PastView> at(Map<String, Long> revisions) {
        historyStore.copyLabelled();
        return reads.at(revisions);
    }

    /**
     * The {@link OrderRecords} of that namespace at that revision. None if they are gone, as for a label from before the first order.
     *
     * @throws HistoryGoneException if a hole of the history hides them
     */
    public Map<String, String> orderAt(State present, String namespace, long revision) {
        Namespace records = OrderRecords.of(present, namespace);
        try {
            return records.revision() <= revision
                    ? records.toMap()
                    : at(SystemNamespaces.order(namespace), revision).toMap();
        } catch (HistoryGoneException e) {
            if (reads.isBeforeHistory(namespace, revision)) {
                throw e;
            }
            return Map.of();
        }
    }

    /** The revision at which that namespace was at that moment, by the log's time. */
    public long revisionAt(String namespace, Instant time) {
        return reads.revisionAt(namespace, time);
    }

    /** As {@link #at(String, long)}, as it was at that moment by the log's time. */
    public PastView at(String namespace, Instant time) {
        return at(namespace, revisionAt(namespace, time));
    }

    /** All namespaces at that revision; see {@link #at(String, long)}. */
    public PastStore at(long revision) {
        reads.requireStoreReadable(revision);
        return PastStoreAccess.STORE.get().create(this, revision);
    }

    /** All namespaces at that moment by the log's time. */
    public PastStore at(Instant time) {
        return at(revisionAt(HistoryReads.STORE, time));
    }

    /**
     * Returns commits that changed that namespace, newest first, with what they did to it.
     *
     * @param key only commits that changed this key, and only what they did to it; null for all
     */
    public HistoryPage page(String namespace, @Nullable String key, HistoryRange range) {
        return reads.page(namespace, key, range);
    }

    /**
     * Passes all commits of those namespaces up to that revision to a consumer for each, newest first. The
     * commits lack their moves and drops. Each is read once, however many of the namespaces it changed. If commits are dropped
     * meanwhile, it begins again with new consumers.
     */
    public void walk(Collection<String> namespaces, long upTo, Function<String, Consumer<PastCommit>> newConsumer) {
        reads.walk(namespaces, upTo, newConsumer);
    }

    /** Whether it lacks some commits although it has older ones. */
    public boolean hasHole() {
        return reads.hasHole();
    }

    /**
     * Returns what was done to any namespace, newest first, and what was refused meanwhile, as far as this node knows of it. Commits
     * that every namespace has dropped may be missing in between.
     */
    public AuditPage audit(HistoryRange range) {
        return audit(range, null);
    }

    /**
     * As {@link #audit(HistoryRange)}, but may skip the commits in which each change names a namespace that fails the test.
     *
     * @param names called with the history's lock held; null to skip none
     */
    public AuditPage audit(HistoryRange range, @Nullable Predicate<String> names) {
        return reads.audit(range, names);
    }

    /** As {@link #recordBytes}, of the commits that {@link #audit(HistoryRange, Predicate)} would read. */
    public List<Integer> auditBytes(HistoryRange range, @Nullable Predicate<String> names, long bytesMax) {
        return reads.auditBytes(range, names, bytesMax);
    }

    /** The newest dropped commit in that range. A node without a disk drops the commits that exceed the bound of their namespace. */
    public Optional<Long> newestDropped(HistoryRange range) {
        return reads.newestDropped(range);
    }

    /** Returns the moves of that commit in that namespace, if it stored an order. */
    public List<KeyMove> reorderings(String namespace, long revision) {
        HistoryRange only = HistoryRange.last(1).after(revision - 1).upTo(revision);
        return revisions(SystemNamespaces.order(namespace), null, only).isEmpty()
                ? List.of()
                : page(namespace, null, only).commits().stream()
                        .flatMap(commit -> commit.moves().stream())
                        .toList();
    }

    /** Returns the revisions of the commits that {@link #page} would read, newest first. */
    public List<Long> revisions(String namespace, @Nullable String key, HistoryRange range) {
        return reads.revisions(namespace, key, range);
    }

    /** Returns the stored sizes of the commits that {@link #page}, or without a namespace {@link #audit}, would read, newest first: one, or as many as fit into those bytes. */
    public List<Integer> recordBytes(
            @Nullable String namespace, @Nullable String key, HistoryRange range, long bytesMax) {
        return reads.recordBytes(namespace, key, range, bytesMax);
    }

    /** Returns the stored size of the commits that {@link #at(String, long)} would read. */
    public long recordBytesAt(String namespace, long revision) {
        return reads.recordBytesAt(namespace, revision);
    }

    /** Returns the last commits of all namespaces, newest first, without reading them. */
    public List<CommitStamp> lastCommits(int max) {
        return reads.lastCommits(max);
    }

    /**
     * Passes the changes of that commit to the action one by one, without holding them in memory.
     *
     * @return its audit entry without changes; empty if the commit was dropped meanwhile
     */
    public Optional<AuditEntry> scan(CommitStamp commit, Consumer<AuditChange> action) {
        return reads.scan(commit, action);
    }

    /** Returns that commit without its changes; empty if it is not kept. */
    public Optional<AuditEntry> header(long revision) {
        return scan(revision, change -> {});
    }

    /** As {@link #scan(CommitStamp, Consumer)}, for the commit that has this revision now. */
    public Optional<AuditEntry> scan(long revision, Consumer<AuditChange> action) {
        if (!isOn()) {
            return Optional.empty();
        }
        return reads.stamp(revision).flatMap(kept -> reads.scan(kept, action));
    }

    /** Returns the requests that were refused at that revision or later, newest first. */
    public List<AuditEntry> refusalsSince(long revision) {
        return rejectedRequests.between(revision - 1, Long.MAX_VALUE);
    }

    /**
     * Remembers what was decided and not carried out, the last {@value RejectedRequests#REFUSALS_MAX}. Thread-safe; does not block.
     *
     * @param time by the clock of the leader that took it
     */
    public void onRefused(Instant time, Request request, Decision decision) {
        if (options.isOn()) {
            rejectedRequests.add(time, request, decision);
        }
    }

    /**
     * Returns the present state with all commits that led to it, as far back as none is missing, and the copies of labelled revisions.
     * Later commits and compactions do not affect it. The caller closes it.
     *
     * @throws IllegalStateException where the history is off
     * @throws UncheckedIOException where a record cannot be read
     */
    public Backup backup() {
        historyStore.copyLabelled();
        return reads.backup();
    }

    /**
     * As {@link #backup}, but a history on demand leaves out what it cannot fetch, and names that in {@link Backup#omissions}.
     *
     * @param spool the directory for a temporary copy of what it fetches
     */
    public Backup availableBackup(Path spool) {
        historyStore.copyLabelled();
        return reads.availableBackup(spool);
    }

    /** About how many bytes the commits and labelled revisions add to a backup. */
    public long backupBytes() {
        return historyStore.look(state -> state.labelSnapshots().copies().all().stream()
                .mapToLong(StoredLabelSnapshots.Copy::bytes)
                .reduce(state.index().weight(), Long::sum));
    }

    /**
     * Takes over the history and the labelled revisions in the backup from which the cluster was founded or is continued, and closes it. Does not block.
     *
     * @param first the cluster's first commit, which follows the backup; the replica has it already. Null if the replica is at the backup
     */
    public void adopt(Backup backup, @Nullable Commit first) {
        if (options.isOn()) {
            later(() -> new BackupAdoption(node, historyStore).adopt(backup, first), Duration.ZERO);
        } else {
            backup.close();
        }
    }

    /** The names of all namespaces of applications, those without a key among them. */
    public List<String> namespaces() {
        return historyStore.look(historyState -> historyState.latest().namespaceNames().stream()
                .filter(name -> !SystemNamespaces.isReserved(name))
                .toList());
    }

    /**
     * Writes what is not on disk yet. Blocks on the disk. A failure is logged once; what could not be written stays in memory, within
     * the bounds, and is tried again.
     */
    public void flush() {
        historyStore.flush();
    }

    /** Writes the rest, and nothing from before it any more. Reads go on. Idempotent. */
    @Override
    public void close() {
        historyStore.close();
    }
}
