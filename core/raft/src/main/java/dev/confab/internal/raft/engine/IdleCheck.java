package dev.confab.internal.raft.engine;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.storage.system.Configuration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Whether the engine stands still: same term, role, voters and log as at the last look. Then who votes need not be looked at with each
 * heartbeat, but only once a second, should something have been missed. Confined to the engine's thread.
 */
public final class IdleCheck {

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GuardedRaftContext context;
    private @Nullable Stand last;
    private long nextLookNanos;

    private record Stand(
            long term,
            RaftServer.Role role,
            long lastIndex,
            long commitIndex,
            @Nullable Configuration held,
            @Nullable Configuration written) {}

    public IdleCheck(GuardedRaftContext context) {
        this.context = context;
    }

    /** Whether there is nothing to look at. Call it once per heartbeat. */
    public boolean isSo(long nowNanos) {
        Stand now = new Stand(
                context.getTerm(),
                context.getRole(),
                context.getLogWriter().getLastIndex(),
                context.getCommitIndex(),
                context.getCluster().getConfiguration(),
                context.getMetaStore().loadConfiguration());
        boolean isStill = now.equals(last) && nowNanos - nextLookNanos < 0;
        if (!isStill) {
            last = now;
            nextLookNanos = nowNanos + LOOK_NANOS;
        }
        return isStill;
    }
}
