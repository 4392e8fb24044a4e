package dev.confab.internal.raft;

import dev.confab.internal.raft.engine.GuardedRaftContext;
import dev.confab.internal.raft.guard.EngineState;
import dev.confab.internal.text.Log;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/** Says in the log, once, that a voter has had no leader for a while, and once that it has one again. Confined to the engine's thread. */
public final class MissingLeader {

    /** An election takes a second or two. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Log log = Log.of(MissingLeader.class);

    private final GuardedRaftContext context;
    private final LongSupplier nanoTime;
    private long sinceNanos;
    private boolean isTold;

    public MissingLeader(GuardedRaftContext context, LongSupplier nanoTime) {
        this.context = context;
        this.nanoTime = nanoTime;
        this.sinceNanos = nanoTime.getAsLong();
    }

    /** Called about once per heartbeat. */
    public void onTick() {
        long now = nanoTime.getAsLong();
        RaftMember leader = context.getLeader();
        if (leader != null || !isElecting()) {
            if (isTold && leader != null) {
                log.info("[{}] has a leader again: {}", context.getName(), leader.memberId());
            }
            isTold = false;
            sinceNanos = now;
        } else if (!isTold && now - sinceNanos >= PATIENCE.toNanos()) {
            isTold = true;
            log.warn(
                    "[{}] has had no leader for {} s: writes fail, reads go on. A majority of the voters {} must be up,"
                            + " reach each other and be able to write to their disks. If they are gone, status().problem() says what to do",
                    context.getName(),
                    PATIENCE.toSeconds(),
                    voters());
        }
    }

    public boolean isOverdue() {
        return isTold;
    }

    private boolean isElecting() {
        return context.getRole() == RaftServer.Role.FOLLOWER || context.getRole() == RaftServer.Role.CANDIDATE;
    }

    private List<VoterId> voters() {
        return Voters.of(new EngineState(context).configuration(), false).voting();
    }
}
