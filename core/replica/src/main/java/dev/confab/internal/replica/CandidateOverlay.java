package dev.confab.internal.replica;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Candidates;
import dev.confab.internal.state.rollout.Rollouts;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows the stable state with the candidates that this node took. Candidates come by {@link #take}, and go with the commit that ends
 * their rollout, so nobody reads the old value between a candidate and its promotion. Confined to the node loop, except for {@link
 * #state}.
 */
public final class CandidateOverlay implements ReadableState, ReplicaObserver {

    private final ReadableState source;
    private final ReplicaObservers observers;
    private long firstEpoch;
    private volatile @Nullable State overlaid; // null while this node has no candidates

    private CandidateOverlay(PeerId node, ReadableState source) {
        this.source = source;
        this.observers = new ReplicaObservers(node);
    }

    public static CandidateOverlay over(PeerId node, ReadableState source) {
        CandidateOverlay overlay = new CandidateOverlay(node, source);
        source.observe(overlay);
        return overlay;
    }

    /** Never older than the source, which publishes a state before it tells its observers. */
    @Override
    public State state() {
        State shown = overlaid; // first: the other order could pair the state before a promotion with no candidates
        State stable = source.state();
        return shown == null ? stable : following(shown, stable);
    }

    @Override
    public void observe(ReplicaObserver observer) {
        observers.add(observer, state());
    }

    /** Takes no candidates for nodes from a state before that epoch: a restore or a recovery is about to abort their rollouts. */
    public void ignoreBefore(long epoch) {
        firstEpoch = epoch;
    }

    /** Shows the candidates of that rollout, if it is open and they are not shown yet. Do not call it from an observer. */
    public void take(String id) {
        State before = state();
        Rollouts.findOpen(before, id)
                .filter(rollout ->
                        before.candidates().stream().map(Candidates::rollout).noneMatch(id::equals))
                .filter(rollout ->
                        rollout.isForRequests() || before.head().epoch().counter() >= firstEpoch)
                .map(rollout -> Candidates.of(before.stable(), rollout))
                .ifPresent(taken -> show(before, Stream.concat(before.candidates().stream(), Stream.of(taken))));
    }

    /** Shows the stable values in place of the candidates of that rollout. */
    public void giveUp(String id) {
        State before = state();
        show(before, before.candidates().stream().filter(each -> !each.rollout().equals(id)));
    }

    private void show(State before, Stream<Candidates> candidates) {
        publish(before, null, before.stable().withCandidates(candidates.toList(), before));
    }

    @Override
    public void onApplied(State stableBefore, @Nullable Commit commit, State stableAfter) {
        State before = Objects.requireNonNullElse(overlaid, stableBefore);
        publish(before, commit, following(before, stableAfter));
    }

    @Override
    public void onJumped(State stableBefore, State stableAfter) {
        onApplied(stableBefore, null, stableAfter);
    }

    @Override
    public void onRepair() {
        observers.repair(state());
    }

    private void publish(State before, @Nullable Commit commit, State after) {
        overlaid = after.candidates().isEmpty() ? null : after;
        observers.tell(before, commit, after);
    }

    private static State following(State shown, State stable) {
        if (shown.stable() == stable) {
            return shown;
        }
        if (shown.settings().isAnotherClusterThan(stable.settings())) {
            return stable; // the new cluster may reuse the rollout ids
        }
        return stable.withCandidates(
                Rollouts.differ(shown, stable) ? stillOpen(shown.candidates(), stable) : shown.candidates(), shown);
    }

    private static List<Candidates> stillOpen(List<Candidates> taken, State stable) {
        return taken.stream()
                .flatMap(each -> Rollouts.findOpen(stable, each.rollout()).map(each::at).stream())
                .toList();
    }
}
