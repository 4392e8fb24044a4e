package dev.confab.internal.raft.guard;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;

/**
 * Appends an entry that does nothing where another hangs. The engine commits only when a non-empty append is answered ({@code
 * LeaderAppender.handleAppendResponseOk:386}): where that answer is lost, heartbeats tell the leader that its followers have
 * the entry, and it stays uncommitted until somebody writes again. Confined to the engine's thread.
 */
public final class NoHangingEntry {

    private final RaftContext context;
    private final long patienceNanos;
    private long commitIndex;
    private long lastIndex;
    private long sinceNanos;

    NoHangingEntry(RaftContext context, long patienceNanos) {
        this.context = context;
        this.patienceNanos = patienceNanos;
    }

    void onTick(long nowNanos) {
        long last = context.getLogWriter().getLastIndex();
        long committed = context.getCommitIndex();
        boolean isStill = last == lastIndex && committed == commitIndex;
        if (!isStill || last <= committed || context.getRole() != RaftServer.Role.LEADER) {
            lastIndex = last;
            commitIndex = committed;
            sinceNanos = nowNanos;
        } else if (nowNanos - sinceNanos > patienceNanos && majorityHas(last)) {
            sinceNanos = nowNanos;
            appendNothing(context);
        }
    }

    private boolean majorityHas(long index) {
        long followers = context.getCluster().getActiveMemberStates().stream()
                .filter(member -> member.getFailureCount() == 0 && member.getMatchIndex() >= index)
                .count();
        return followers + 1 >= context.getCluster().getQuorum();
    }

    /** On the leader: appends a keep-alive of no session. The engine applies it, and no state of ours sees it. */
    public static void appendNothing(RaftContext context) {
        KeepAliveRequest nothing = KeepAliveRequest.builder()
                .withSessionIds(new long[0])
                .withCommandSequences(new long[0])
                .withEventIndexes(new long[0])
                .build();
        context.getRaftRole().onKeepAlive(nothing);
    }
}
