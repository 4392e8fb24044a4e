package dev.confab.internal.node;

import dev.confab.internal.backup.Backups;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.health.ClockProblems;
import dev.confab.internal.health.NodeHealth;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.permissions.Permissions;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.rollout.NodeRollouts;
import dev.confab.internal.state.State;
import dev.confab.internal.state.quota.Capacity;
import dev.confab.internal.voters.VoterLifecycle;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** What an operator has to act on; of several problems the gravest. Thread-safe. */
record NodeProblems(
        NodeContext context,
        LocalState local,
        VoterLifecycle voting,
        NodeRollouts rollouts,
        Permissions permissions,
        NodeHealth health,
        NodeBackups backups,
        MissingLayers layers) {

    /** A permanent failure, a rejection by peers, a shortage or stall, a missing vote, the disk, a blocked callback or a rollout; and sealed values, layers and backups. */
    Optional<String> ofThisNode() {
        return withLasting(failure());
    }

    private Optional<String> failure() {
        return context.readiness()
                .failure()
                .or(context.threads().supervisor()::problem)
                .or(local.rivalEpoch()::problem)
                .or(voting::notice)
                .or(voting::missingVote)
                .or(local::failure)
                .or(context.threads()::blocked)
                .or(rollouts::problem);
    }

    /** A problem of this node, else one with the cluster, else one with its permissions. */
    Optional<String> any() {
        return withLasting(failure().or(health::clusterProblem).or(permissions::problem));
    }

    /** Undecryptable values, missing layers and failing backups may last, so they neither hide another problem nor are hidden by one. */
    private Optional<String> withLasting(Optional<String> other) {
        Optional<String> exposure = backups.backups.flatMap(Backups::exposure);
        return Stream.of(other, local.view().problem(), layers.problem(), backups.problem(), exposure, ofLeader())
                .flatMap(Optional::stream)
                .reduce((first, next) -> first + "; " + next);
    }

    /** These are of the whole cluster, so only the leader reports them. */
    private Optional<String> ofLeader() {
        Ledger own = voting.ledger();
        if (own == null || !own.isLeader()) {
            return Optional.empty();
        }
        State state = context.replica().state();
        Instant now = context.clock().instant();
        return Stream.concat(
                        Stream.of(Capacity.problem(state), local.history().problem(now))
                                .flatMap(Optional::stream),
                        ClockProblems.of(own, state.time(), now))
                .reduce((first, next) -> first + "; " + next);
    }
}
