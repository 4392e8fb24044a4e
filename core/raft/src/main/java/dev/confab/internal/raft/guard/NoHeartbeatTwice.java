package dev.confab.internal.raft.guard;

import dev.confab.internal.raft.QuorumContact;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import java.util.concurrent.CompletableFuture;

/**
 * Sends each heartbeat once. The engine repeats a round to all members after each answer, until a majority has answered a request that
 * left in a later millisecond than the round began ({@code LeaderAppender.recordHeartbeat:264}). This guard dates each member's
 * heartbeat ahead, so that the first answer ends the round.
 *
 * <p>Only the engine's linearizable queries wait for a round ({@code LeaderRole:817}), and none is ever sent. A leader steps down by
 * the times of the answers, which stay true; {@link QuorumContact} keeps its own. Confined to the engine's thread.
 */
record NoHeartbeatTwice(RaftContext context) implements RaftGuard {

    /** With each request, since the engine resets the time when it begins to lead or the member's type changes. */
    @Override
    public void said(MemberId to, RaftRequest request, CompletableFuture<RaftResponse> answer) {
        RaftMemberContext member = context.getCluster().getMemberState(to);
        if (member != null) {
            member.setHeartbeatTime(Long.MAX_VALUE);
        }
    }
}
