package dev.confab.internal.node;

import dev.confab.internal.gossip.transport.ConnectionState;
import dev.confab.internal.health.LeaderReachability;
import dev.confab.internal.voters.NodeContext;
import dev.confab.internal.write.Writer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A node's contact with its leader, for {@link LeaderReachability}. Thread-safe. */
record LeaderContact(NodeContext context, ClusterView cluster, Writer writer) implements LeaderReachability.Host {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(4);

    /** Any peer counts: it may have become the leader since this node last heard it. */
    @Override
    public boolean suspectsPartition() {
        if (context.route().isProgressing()
                || cluster.leader().equals(Optional.of(context.options().node()))) {
            return false;
        }
        return (cluster.isVoter() && cluster.leader().isEmpty())
                || cluster.peers().stream()
                        .filter(peer -> !peer.member().state().isGone())
                        .anyMatch(peer ->
                                context.transport().state(peer.member().address()) == ConnectionState.RECONNECTING);
    }

    @Override
    public CompletableFuture<?> probeLeader() {
        return writer.sync(ANSWER_MAX);
    }

    @Override
    public boolean isConfirmedSince(long nanos) {
        long now = cluster.nanoTime();
        return context.gossip()
                        .viewAge()
                        .nanos(context.replica().state().head().epoch(), now)
                        .orElse(Long.MAX_VALUE)
                < now - nanos;
    }
}
