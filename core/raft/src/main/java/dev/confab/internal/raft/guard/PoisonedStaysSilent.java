package dev.confab.internal.raft.guard;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.protocol.RaftRequest;

/**
 * Lets nothing reach a voter that was taken out of service. The engine's inactive role still takes a Configure, and where the
 * configuration is committed already makes the voter a follower again ({@code InactiveRole.onConfigure:88}, {@code
 * RaftClusterContext.commit:555}): the first message of the next leader would bring a poisoned voter back, to acknowledge and
 * to vote.
 */
record PoisonedStaysSilent(EngineState engine) implements RaftGuard {

    @Override
    public GuardDecision hear(MemberId from, RaftRequest request) {
        return engine.role() == RaftServer.Role.INACTIVE
                ? new GuardDecision.Refusal("this voter takes no part")
                : new GuardDecision.Pass(request);
    }
}
