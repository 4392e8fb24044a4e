package dev.confab.internal.rollout;

import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.rollout.RolloutPhase;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Counts the aborts of rollouts. It begins when the node has first caught up, or each start would count old aborts and raise an alert.
 * Confined to the node loop, but for {@link #count}.
 */
public final class RolloutAborts implements ReplicaObserver, Steppable {

    private final BooleanSupplier isUpToDate;
    private final LongAdder count = new LongAdder();
    private boolean hasCaughtUp;

    public RolloutAborts(BooleanSupplier isUpToDate) {
        this.isUpToDate = isUpToDate;
    }

    public long count() {
        return count.sum();
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        onJumped(before, after);
    }

    @Override
    public void onJumped(State before, State after) {
        if (hasCaughtUp && Rollouts.differ(before, after)) {
            Namespace known = before.namespace(SystemNamespaces.ENDED_ROLLOUTS);
            count.add(Rollouts.ended(after).stream()
                    .filter(rollout -> rollout.progress().phase() == RolloutPhase.ABORTED)
                    .filter(rollout -> known.value(rollout.id()) == null)
                    .count());
        }
        onTick();
    }

    @Override
    public void onTick() {
        hasCaughtUp = hasCaughtUp || isUpToDate.getAsBoolean();
    }

    @Override
    public long nanosUntilDue() {
        return NEVER;
    }
}
