package dev.confab.internal.replica;

import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import org.jspecify.annotations.Nullable;

/**
 * Shows a bundle until it is lifted, and the replica from then on. What the replica applies meanwhile stays unseen: the first
 * commits of a history are not a configuration. Observers are told of one jump when it is lifted.
 *
 * <p>The bundle never enters the replica: it may come from another cluster, and equal heads must mean equal states.
 *
 * <p>Confined to the node loop, except for {@link #state} and {@link #isShowing}, which any thread may call.
 */
public final class BundleThenReplica implements ReadableState, ReplicaObserver {

    private static final Log log = Log.of(BundleThenReplica.class);

    private final ReplicaView replica;
    private final ReplicaObservers observers;
    private volatile @Nullable State bundle;

    private BundleThenReplica(ReplicaView replica, State bundle) {
        this.replica = replica;
        this.observers = new ReplicaObservers(replica.node());
        this.bundle = bundle;
    }

    /** @param bundle as {@link Bundle#read} returns it: of no history, so that whatever the replica has is later */
    public static BundleThenReplica over(ReplicaView replica, State bundle) {
        if (bundle.revision() != 0) {
            throw new IllegalArgumentException("a bundle has revision 0, was " + bundle.revision());
        }
        BundleThenReplica shown = new BundleThenReplica(replica, bundle);
        replica.observe(shown);
        return shown;
    }

    @Override
    public State state() {
        State shown = bundle;
        return shown == null ? replica.state() : shown;
    }

    /** Whether it is the bundle that is shown. */
    public boolean isShowing() {
        return bundle != null;
    }

    @Override
    public void observe(ReplicaObserver observer) {
        observers.add(observer, state());
    }

    /** The replica has a configuration to show. Does nothing where it has no commit at all, and where that was said before. */
    public void lift() {
        State before = bundle;
        State own = replica.state();
        if (before != null && own.revision() > 0) {
            bundle = null;
            log.info("[{}] shows its own configuration at {} in place of the bundle", replica.node(), own.head());
            observers.tell(before, null, own);
        }
    }

    @Override
    public void onApplied(State before, @Nullable Commit commit, State after) {
        if (!isShowing()) {
            observers.tell(before, commit, after);
        }
    }

    @Override
    public void onJumped(State before, State after) {
        onApplied(before, null, after);
    }

    @Override
    public void onRepair() {
        observers.repair(state());
    }
}
