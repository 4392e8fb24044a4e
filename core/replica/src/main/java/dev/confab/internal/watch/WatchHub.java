package dev.confab.internal.watch;

import dev.confab.internal.concurrent.CallTotals;
import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.replica.CandidateFaults;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.ReadableState;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.replica.ReplicaView;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.state.rollout.Candidates;
import dev.confab.model.ClosedException;
import dev.confab.replica.BoundExceededException;
import dev.confab.watch.KeyChange;
import dev.confab.watch.Listener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Told;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Brings what the replica applies to the subscriptions of a node. A subscription begins at exactly one state, the one that can
 * be read at that moment, so it never tells what is older than a read before it; a step that is published but not told yet is
 * not told again. {@link #listen} and {@link #close} are thread-safe; the observer's methods belong to the node loop, which
 * matches and queues, no more.
 */
public final class WatchHub implements ReplicaObserver, LayeredViews.Observer, AutoCloseable {

    /** How many subscriptions a node may have. */
    public static final int SUBSCRIPTIONS_MAX = 10_000;

    private final ReadableState readableState;
    private final ReplicaView replica;
    private final Executor executor;
    private final LongFunction<CompletableFuture<Void>> shown;
    private final LongSupplier nanoTime;
    private final int subscriptionsMax;
    private final CallTotals listenerCalls = new CallTotals();
    private final Object lock = new Object();
    private final Map<Object, Set<WatchSubscription>> bySubject = new HashMap<>();
    private int count;
    private boolean isClosed;
    private volatile CandidateFaults faults = CandidateFaults.IGNORED;
    private volatile ListenerRejections rejections = new ListenerRejections(revision -> Optional.empty(), one -> {});
    private volatile PositionCheck positionCheck = PositionCheck.NEVER;

    private WatchHub(
            ReadableState readableState,
            ReplicaView replica,
            Executor executor,
            LongFunction<CompletableFuture<Void>> shown,
            LongSupplier nanoTime,
            int subscriptionsMax) {
        this.readableState = readableState;
        this.replica = replica;
        this.executor = executor;
        this.shown = shown;
        this.nanoTime = nanoTime;
        this.subscriptionsMax = subscriptionsMax;
    }

    /**
     * Returns the hub of what is shown, which it observes from now on. Called where the replica may be written to.
     *
     * @param replica remembers the recent commits
     * @param executor runs the listeners that bring no executor, and calls the executors of the others; must not run tasks in
     *     the caller, which is the node loop, and must not block it. As many listeners as it has threads may be slow before
     *     others wait. Has at most one task per subscription at a time.
     * @param shown completes when a listener may hear of that revision; must not block
     * @param nanoTime says how long listeners take; decides nothing
     */
    public static WatchHub over(
            ReadableState readableState,
            ReplicaView replica,
            Executor executor,
            LongFunction<CompletableFuture<Void>> shown,
            LongSupplier nanoTime,
            int subscriptionsMax) {
        if (subscriptionsMax < 1) {
            throw new IllegalArgumentException("subscriptionsMax must be >= 1, was " + subscriptionsMax);
        }
        WatchHub hub = new WatchHub(readableState, replica, executor, shown, nanoTime, subscriptionsMax);
        readableState.observe(hub);
        return hub;
    }

    /** As the other, for a store that has no settings to wait for. */
    public static WatchHub over(
            ReadableState readableState,
            ReplicaView replica,
            Executor executor,
            LongSupplier nanoTime,
            int subscriptionsMax) {
        CompletableFuture<Void> shown = CompletableFuture.completedFuture(null);
        return over(readableState, replica, executor, revision -> shown, nanoTime, subscriptionsMax);
    }

    /**
     * Registers the listener and returns at once. From {@link Watch#fromNow} it hears of every matching commit that is not
     * in {@link ReadableState#state} at this moment, and of none that is.
     *
     * @throws BoundExceededException where the node has {@code subscriptionsMax} already
     * @throws ClosedException where the hub is closed
     */
    public Subscription listen(String namespace, Watch watch, Listener listener) {
        return PlatformThreads.get(
                () -> register(namespace, () -> NamespaceView.of(readableState.state(), namespace), watch, listener));
    }

    /**
     * As {@link #listen(String, Watch, Listener)} for the values that count in layers: a change that a higher layer hides is
     * none. What was missed before a {@link Watch#after} comes as one difference, always.
     *
     * @param view one of those that this hub observes
     */
    public Subscription listen(LayeredView view, Watch watch, Listener listener) {
        view.follow();
        try {
            view.present(); // to make it takes time, and the node loop waits for the lock
            return PlatformThreads.get(
                    () -> register(view, () -> NamespaceView.of(view, view.present()), watch, listener));
        } catch (RuntimeException | Error e) {
            view.unfollow();
            throw e;
        }
    }

    private Subscription register(Object subject, Supplier<NamespaceView> present, Watch watch, Listener listener) {
        Objects.requireNonNull(listener, "listener");
        WatchRequest request = WatchRequest.of(watch);
        WatchSubscription subscription;
        synchronized (lock) {
            requireRoom();
            NamespaceView view = present.get();
            boolean isReplayed = subject instanceof String;
            subscription = new WatchSubscription(this, subject, request, listener, mailbox(request, view, isReplayed));
            bySubject.computeIfAbsent(subject, name -> new LinkedHashSet<>()).add(subscription);
            count++;
        }
        subscription.dispatch();
        if (request.start() instanceof Start.After after && after.hasEpoch()) {
            positionCheck.begin(subscription, present);
        }
        return subscription;
    }

    /**
     * Has the positions of listeners that resume ahead of this node checked from now on.
     *
     * @param isViewYoungerThan whether the view has all that was committed longer ago than that
     * @param later runs a task on the node loop after a pause
     */
    public void checkPositionsBy(Predicate<Duration> isViewYoungerThan, BiConsumer<Duration, Runnable> later) {
        positionCheck = new PositionCheck(isViewYoungerThan, later, nanoTime);
    }

    /** What those who listen to that key, of the namespace itself or of layers, were told last. */
    public List<Told> told(String namespace, LayeredView view, String key) {
        List<WatchSubscription> listening = new ArrayList<>();
        synchronized (lock) {
            listening.addAll(watching(namespace));
            listening.addAll(watching(view));
        }
        return listening.stream()
                .filter(each -> each.selection().matches(key))
                .flatMap(each -> each.told().stream())
                .toList();
    }

    /** Calls the action for each listener, with a future that completes when that was told of all up to that revision. */
    public void toldUpTo(long revision, BiConsumer<Object, CompletableFuture<Void>> action) {
        all().forEach(each -> action.accept(each, each.toldUpTo(revision)));
    }

    /** Whether all listeners were told of all up to that revision, and have returned. */
    public boolean hasTold(long revision) {
        return all().stream().allMatch(each -> each.wasTold(revision));
    }

    /** What is listened to in that namespace, also through layers. */
    public WatchUsage usage(String namespace) {
        return new WatchUsage(namespace, readableState.state(), all());
    }

    /** The namespaces that are listened to, also through layers. */
    public Set<String> namespaces() {
        return all().stream().flatMap(each -> each.namespaces().stream()).collect(Collectors.toSet());
    }

    private List<WatchSubscription> all() {
        synchronized (lock) {
            return bySubject.values().stream().flatMap(Set::stream).toList();
        }
    }

    /** Reports listeners that throw on a candidate from now on. */
    public void reportTo(CandidateFaults newFaults) {
        faults = newFaults;
    }

    /** Sets where later subscriptions record the keys that they reject. */
    public void recordIn(ListenerRejections newRejections) {
        rejections = newRejections;
    }

    ListenerRejections rejections() {
        return rejections;
    }

    /** The current values of a subscription's namespace or layers. */
    NamespaceView present(Object subject) {
        return subject instanceof LayeredView view
                ? NamespaceView.of(view, view.present())
                : NamespaceView.of(readableState.state(), (String) subject);
    }

    void onListenerFailed(WatchSubscription subscription, WatchEvent event, Throwable cause) {
        for (Candidates candidates : Candidates.forNode(readableState.state().candidates())) {
            if (brings(event, candidates, subscription)) {
                faults.report(
                        candidates.rollout(),
                        subscription + " threw " + cause.getClass().getName());
            }
        }
    }

    boolean isAnySealed(List<String> namespaces) {
        return namespaces.stream().anyMatch(readableState.state().seals()::covers);
    }

    /** A complete event tells of a removal by leaving the key out. */
    private static boolean brings(WatchEvent event, Candidates candidates, WatchSubscription subscription) {
        List<String> namespaces = subscription.namespaces();
        Set<String> keys = Candidates.keys(List.of(candidates), namespaces);
        Optional<String> uniform = subscription.uniformKey();
        uniform.ifPresent(own -> keys.removeIf(key -> !KeyGroups.uniform(key).equals(own)));
        if (event.isComplete()) {
            return uniform.isPresent()
                    ? !keys.isEmpty()
                    : subscription.selection().matchesAny(keys);
        }
        return event.changes().stream()
                .anyMatch(change -> (uniform.isPresent() ? keys : Set.of(change.key()))
                        .stream().anyMatch(key -> candidates.has(namespaces, key, change.newValue())));
    }

    /** How long listeners took. */
    public CallTotals listenerCalls() {
        return listenerCalls;
    }

    /** How many subscriptions there are. */
    public int size() {
        synchronized (lock) {
            return count;
        }
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        synchronized (lock) {
            if (bySubject.isEmpty()) {
                return;
            }
        }
        if (!before.head().epoch().equals(after.head().epoch())) {
            onEpochBegun(before, after);
        }
        CommitChanges changes = CommitChanges.of(before, commit);
        List<Candidates> ended = Candidates.forNode(Candidates.changed(before, after));
        for (String namespace : changes.namespaces()) {
            post(namespace, () -> {
                NamespaceView view = NamespaceView.of(after, namespace);
                NavigableMap<String, KeyChange> changed = changes.in(namespace);
                Set<String> overlaid = Candidates.keys(ended, List.of(namespace));
                return each -> {
                    if (each.selection().matchesAny(overlaid)) {
                        each.postCandidates(overlaid, view);
                    } else {
                        each.post(commit, changed, view);
                    }
                };
            });
        }
    }

    /** On the restored node itself, the new history begins with a commit and not with a jump. The layered views have it already. */
    private void onEpochBegun(State before, State after) {
        for (WatchSubscription each : all()) {
            if (each.isAhead()) {
                NamespaceView to = each.subject() instanceof LayeredView view
                        ? NamespaceView.of(view, view.present())
                        : NamespaceView.of(after, (String) each.subject());
                each.post(mailbox -> mailbox.onEpochBegun(NamespaceView.of(before, to.namespace()), to));
            }
        }
    }

    @Override
    public void onApplied(LayeredView view, Commit commit, LayeredView.Step step) {
        post(view, () -> {
            NamespaceView after = NamespaceView.of(view, step.after());
            NavigableMap<String, KeyChange> changed = CommitChanges.of(step);
            return each -> each.post(
                    commit,
                    each.selection() instanceof Selection.Key one ? CommitChanges.of(step, one.key()) : changed,
                    after);
        });
    }

    @Override
    public void onCandidates(State before, State after) {
        for (Candidates candidates : Candidates.forNode(Candidates.changed(before, after))) {
            candidates
                    .namespaces()
                    .forEach(name ->
                            postCandidates(name, candidates.valuesIn(name).keySet(), NamespaceView.of(after, name)));
        }
    }

    @Override
    public void onCandidates(LayeredView view, LayeredView.Step step) {
        NamespaceView after = NamespaceView.of(view, step.after());
        post(
                view,
                () -> each -> each.postCandidates(
                        each.selection() instanceof Selection.Key one
                                ? CommitChanges.of(step, one.key()).keySet()
                                : step.keys(),
                        after));
    }

    private void postCandidates(Object subject, Set<String> keys, NamespaceView after) {
        post(subject, () -> each -> each.postCandidates(keys, after));
    }

    /** @param posting asked only if somebody listens; what it gives posts to one mailbox */
    private void post(Object subject, Supplier<Consumer<Mailbox>> posting) {
        synchronized (lock) {
            if (!watching(subject).isEmpty()) {
                Consumer<Mailbox> post = posting.get();
                watching(subject).forEach(each -> each.post(post));
            }
        }
    }

    @Override
    public void onJumped(State before, State after) {
        for (WatchSubscription each : all()) {
            if (each.subject() instanceof String name) {
                each.post(jump(before, after, NamespaceView.of(before, name), NamespaceView.of(after, name)));
            }
        }
    }

    @Override
    public void onJumped(LayeredView view, LayeredView.Step step) {
        NamespaceView from = NamespaceView.of(view, step.before());
        NamespaceView to = NamespaceView.of(view, step.after());
        post(view, () -> jump(step.before().state(), step.after().state(), from, to));
    }

    private static Consumer<Mailbox> jump(State before, State after, NamespaceView from, NamespaceView to) {
        return new Timeline(after).locate(before).isReachedOrReplaced()
                ? mailbox -> mailbox.jump(from, to)
                : mailbox -> mailbox.switchTo(to);
    }

    private Collection<WatchSubscription> watching(Object subject) {
        return bySubject.getOrDefault(subject, Set.of());
    }

    /** Ends all subscriptions; does not wait for calls that run. Idempotent. */
    @Override
    public void close() {
        synchronized (lock) {
            isClosed = true;
        }
        all().forEach(WatchSubscription::close);
    }

    String node() {
        return replica.node().name();
    }

    LongSupplier nanoTime() {
        return nanoTime;
    }

    CompletableFuture<Void> whenShown(long revision) {
        return PlatformThreads.get(() -> shown.apply(revision));
    }

    Executor executor() {
        return executor;
    }

    void remove(WatchSubscription subscription) {
        synchronized (lock) {
            Set<WatchSubscription> watching = bySubject.getOrDefault(subscription.subject(), Set.of());
            if (watching.contains(subscription)) {
                watching.remove(subscription);
                count--;
                if (subscription.subject() instanceof LayeredView view) {
                    view.unfollow();
                }
            }
            if (watching.isEmpty()) {
                bySubject.remove(subscription.subject());
            }
        }
    }

    private void requireRoom() {
        if (isClosed) {
            throw new ClosedException("node " + node() + " is closed and takes no more listeners; start another");
        }
        if (count >= subscriptionsMax) {
            throw new BoundExceededException(
                    "subscriptionsMax", subscriptionsMax, count + 1L, "close those that are done with");
        }
    }

    private Mailbox mailbox(WatchRequest request, NamespaceView view, boolean isReplayed) {
        Mailbox mailbox = new Mailbox(request, view);
        if (request.start() instanceof Start.Present) {
            mailbox.openWith(WatchEvent.Kind.PRESENT, view);
        } else if (request.start() instanceof Start.After after) {
            resume(mailbox, after.inEpochOf(view), view, isReplayed);
        }
        return mailbox;
    }

    private void resume(Mailbox mailbox, Start.After after, NamespaceView view, boolean isReplayed) {
        Timeline.Place place = new Timeline(replica.state()).locateListener(after.epoch(), after.revision());
        if (place == Timeline.Place.OTHER_CLUSTER || after.missesCandidatesOf(view)) {
            mailbox.openWith(WatchEvent.Kind.DIFFERENCE, view);
            return;
        }
        if (after.covers(view)) {
            mailbox.skipTo(after, view);
            return;
        }
        Optional<List<RecentCommit>> missed =
                isReplayed && place.isReached() && after.revision() >= view.lastRolloutEnd()
                        ? replica.after(after.revision(), Long.MAX_VALUE)
                        : Optional.empty();
        missed.ifPresentOrElse(
                commits -> mailbox.openWith(upTo(view.revision(), commits), view),
                () -> mailbox.openWith(WatchEvent.Kind.DIFFERENCE, view));
    }

    /** One that came between the look at the state and the look at the commits comes by itself. */
    private static List<RecentCommit> upTo(long revision, List<RecentCommit> commits) {
        return commits.stream().filter(commit -> commit.revision() <= revision).toList();
    }
}
