package dev.confab.internal.raft.guard;

import dev.confab.internal.raft.LeadershipTransfer;
import dev.confab.internal.raft.VoterChanges;
import dev.confab.internal.raft.engine.RaftRequestType;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.JoinResponse;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.storage.system.Configuration;

/**
 * Nobody joins, leaves or changes its part because a message says so: only {@code VoterReconciler} changes them, in the leader's
 * own process ({@link VoterChanges}), and no request for it travels. The engine asks to join at every start, and its leader
 * adds whoever asks, as what it says that it is ({@code RaftClusterContext:360}, {@code LeaderRole.onJoin:303}), so a voter
 * that was replaced would add itself again. The engine's own request is answered here, with the voters it knows, so a start
 * waits for nobody. A transfer of leadership is not asked for by the engine's message either: one that fails leaves its leader
 * refusing every command ({@code LeaderRole.onTransfer:461}); see {@link LeadershipTransfer}.
 */
record NoChangeUnasked(EngineState engine) implements RaftGuard {

    @Override
    public GuardDecision hear(MemberId from, RaftRequest request) {
        return isUnasked(request)
                ? new GuardDecision.Refusal("the voters of this group do not change by request")
                : new GuardDecision.Pass(request);
    }

    @Override
    public GuardDecision say(MemberId to, RaftRequest request) {
        if (request instanceof JoinRequest) {
            return new GuardDecision.Answer(joined());
        }
        return hear(to, request);
    }

    private static boolean isUnasked(RaftRequest request) {
        return switch (RaftRequestType.of(request)) {
            case JOIN, LEAVE, RECONFIGURE, TRANSFER -> true;
            case CONFIGURE, INSTALL, POLL, VOTE, APPEND -> false;
        };
    }

    private RaftResponse joined() {
        Configuration ours = engine.configuration();
        return JoinResponse.builder()
                .withStatus(RaftResponse.Status.OK)
                .withIndex(ours.index())
                .withTerm(ours.term())
                .withTime(ours.time())
                .withMembers(ours.members())
                .build();
    }
}
