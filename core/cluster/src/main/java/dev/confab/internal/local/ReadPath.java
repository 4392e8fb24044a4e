package dev.confab.internal.local;

import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.replica.CandidateOverlay;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.OpenedState;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.settings.SettingBarrier;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.state.State;
import dev.confab.internal.watch.WatchHub;
import dev.confab.model.VersionedValue;
import dev.confab.sealing.SealedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * What an application reads on a node, and who is told of it: the state that is shown, layers over it, then settings, then watches.
 * Settings may lag, so the application is told of a revision only after their {@link SettingBarrier}. Thread-safe, but for what belongs to the node loop.
 */
public final class ReadPath implements Steppable {

    private final NodeThreads threads;
    private final Replica replica;
    private final StableView stable;
    private final CandidateOverlay overlay;
    private final LayeredViews views;
    private final SettingHub settings;
    private final WatchHub watches;
    private final CompletableFuture<Void> firstShown;
    private final BeanContainers beans = new BeanContainers();
    private final BeanProgress beanProgress;

    public ReadPath(String node, LocalState local, NodeThreads threads) {
        this.threads = threads;
        this.stable = local.view();

        this.replica = local.replica();
        this.overlay = CandidateOverlay.over(replica.node(), stable.readableState());
        overlay.ignoreBefore(local.identity().epoch());
        this.views = new LayeredViews(overlay::state, stable.keyring());
        overlay.observe(views);
        this.settings = new SettingHub(
                node,
                views,
                revision -> replica.commit(revision).map(RecentCommit::commit),
                threads.retrying(threads.settings()),
                threads.listeners(),
                System::nanoTime);
        this.watches = WatchHub.over(
                overlay,
                stable.replica(),
                threads.listeners(),
                settings.barrier()::whenShown,
                System::nanoTime,
                WatchHub.SUBSCRIPTIONS_MAX);
        watches.recordIn(settings.listenerRejections());
        views.observe(watches);
        this.beanProgress = new BeanProgress(beans, () -> stable.position().head(), watches::hasTold);
        this.firstShown =
                stable.ownConfiguration().thenCompose(done -> settings.barrier().whenShown());
    }

    /** The state that counts for the application, with the sealed values decrypted that this node can open. */
    public CandidateOverlay readableState() {
        return overlay;
    }

    /** The same as it is stored: sealed, and without the candidates of rollouts. */
    public State stableState() {
        return stable.stored();
    }

    /** See {@link StableView#position}. */
    public State position() {
        return stable.position();
    }

    /** The newest state that has arrived. It is ahead of {@link #position} while sealed values are decrypted. */
    public State received() {
        return replica.state();
    }

    /** The private keys of this node. */
    public Keyring keyring() {
        return stable.keyring();
    }

    /** How many sealed values this node cannot decrypt although it has a key for their namespace. */
    public int unopenedCount() {
        return stable.served().map(OpenedState::unopenedCount).orElse(0);
    }

    /** The stored value of that key if it is one of those. Reads may show a last good text in its place. */
    public Optional<VersionedValue> unopened(String namespace, String key) {
        return stable.served().flatMap(state -> state.unopened(namespace, key));
    }

    /** Says why this node cannot decrypt one of those that this revision wrote. */
    public Optional<SealedException> failureAt(long revision) {
        return stable.served().flatMap(state -> state.failureAt(revision));
    }

    /** Whether that is the bundle. */
    public boolean isShowingBundle() {
        return stable.isShowingBundle();
    }

    /** What counts where namespaces lie over each other. */
    public LayeredViews views() {
        return views;
    }

    public SettingHub settings() {
        return settings;
    }

    public WatchHub watches() {
        return watches;
    }

    /** See {@link WatchHub#checkPositionsBy}. */
    public void checkPositionsBy(Predicate<Duration> isViewYoungerThan) {
        watches.checkPositionsBy(isViewYoungerThan, threads::later);
    }

    public Executor retrying(Executor executor) {
        return threads.retrying(executor);
    }

    public BeanContainers beans() {
        return beans;
    }

    /** Has maps show all that the replica has now, decrypted and in place of a bundle. The future completes when they do. On the loop. */
    public CompletableFuture<Void> showReplica() {
        return stable.whenShown().thenRun(stable::liftBundle);
    }

    /** Whether maps show a copy from the disk, or have caught up. Until then a new node replays the past. */
    public boolean hasOwnConfiguration() {
        return stable.ownConfiguration().isDone();
    }

    /** Whether settings and flags have shown such a configuration too, or the application has stopped waiting for them. */
    public boolean hasShownOwnConfiguration() {
        return firstShown.isDone();
    }

    /** Runs the action when {@link #hasShownOwnConfiguration} becomes true, or at once. It must not block. */
    public void onOwnConfigurationShown(Runnable action) {
        var unused = firstShown.whenComplete((done, failure) -> action.run());
    }

    /** Whether there are values to serve, however old: a bundle, or a configuration of its own. */
    public boolean hasValues() {
        return stable.hasBundle() || hasShownOwnConfiguration();
    }

    /** Blocks until the settings show what maps do. Even after a timeout, they no longer keep the node from being ready. */
    public void awaitSettings(Duration atMost) {
        boolean isOwn = hasOwnConfiguration();
        settings.blockingWait().await(atMost);
        if (isOwn) {
            firstShown.complete(null);
        }
    }

    /** Calls the action for each listener, with a future that completes when that was told of all up to that revision. */
    public void toldUpTo(long revision, BiConsumer<Object, CompletableFuture<Void>> action) {
        watches.toldUpTo(revision, action);
        settings.toldNewest(action);
    }

    /** Whether settings show all up to that revision, all listeners have returned, and beans have taken it. On the loop. */
    public boolean hasTold(long revision) {
        return settings.hasTold(revision) && watches.hasTold(revision) && beanProgress.hasTaken(revision);
    }

    /** On the loop. */
    @Override
    public void onTick() {
        settings.onTick();
    }

    @Override
    public long nanosUntilDue() {
        return settings.nanosUntilDue();
    }

    /** Nobody is told any more; what is read stays. */
    public void close() {
        stable.close();
        watches.close();
        settings.close();
    }
}
