package dev.confab.internal.raft;

import dev.confab.internal.raft.guard.NoVoteWhileALeaderIsHeard;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.roles.FollowerRole;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The short way to an election: the connection to the leader broke, which a dead process shows at once and a slow one never.
 * A follower waits two heartbeats, each follower a little more or less; if the leader is heard meanwhile it was the link,
 * else it polls the others. Those agree only if they have missed the leader for a heartbeat as well. Confined to the engine's thread.
 *
 * @param link opens a connection to that voter, if there is none
 */
public record LeaderDisconnectDetector(
        RaftContext context,
        NoVoteWhileALeaderIsHeard stickiness,
        Consumer<MemberId> link,
        LongSupplier nanoTime,
        RandomGenerator random) {

    /** A follower answers its leader on the leader's connection; only one of its own tells it that the leader is gone. */
    public void onTick() {
        RaftMember leader = context.getLeader();
        if (leader != null && isMyLeader(leader.memberId())) {
            link.accept(leader.memberId());
        }
    }

    public void onConnectionLost(MemberId peer) {
        if (isMyLeader(peer)) {
            long lostNanos = nanoTime.getAsLong();
            stickiness.lost();
            long heartbeatNanos = context.getHeartbeatInterval().toNanos();
            Duration pause = Duration.ofNanos(heartbeatNanos * 3 / 2 + random.nextLong(heartbeatNanos));
            context.getThreadContext().schedule(pause, () -> standUnlessHeardSince(peer, lostNanos));
        }
    }

    private void standUnlessHeardSince(MemberId leader, long lostNanos) {
        if (isMyLeader(leader) && !stickiness.hasHeardSince(lostNanos)) {
            stickiness.forget();
            ((FollowerRole) context.getRaftRole()).poll();
        }
    }

    private boolean isMyLeader(MemberId peer) {
        RaftMember leader = context.getLeader();
        return context.getRole() == RaftServer.Role.FOLLOWER
                && leader != null
                && leader.memberId().equals(peer);
    }
}
