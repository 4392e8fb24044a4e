package dev.confab.internal.health;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out that this node cannot reach a leader which others reach. Its view then stays live through those others, so only its writes
 * would show it. A node that suspects it asks the leader now and then. Confined to the node loop, except for {@link #problem}.
 */
public final class LeaderReachability {

    /** How long a suspicion must last before the leader is asked, and the pause between two probes. Longer than an election. */
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    private static final Duration PROBE_LOST_AFTER = Duration.ofSeconds(15);
    private static final Log log = Log.of(LeaderReachability.class);
    private static final String PROBLEM =
            "this node cannot reach the leader, although other nodes do: its writes fail, and changes reach it late;"
                    + " repair the network between them, or transfer the leadership to a voter that all nodes reach";

    /** What it needs of its node. */
    public interface Host {

        /** Whether this node votes and knows no leader, or cannot connect to a living peer. */
        boolean suspectsPartition();

        /** Returns a future that fails if no leader answers. */
        CompletableFuture<?> probeLeader();

        /** Whether a leader has confirmed this node's view after that time, through any node. */
        boolean isConfirmedSince(long nanos);
    }

    private final PeerId self;
    private final Host host;
    private final LongSupplier nanoTime;
    private @Nullable CompletableFuture<?> probe;
    private boolean suspectedBefore;
    private long checkedNanos;
    private volatile boolean isUnreachable;

    public LeaderReachability(PeerId self, Host host, LongSupplier nanoTime) {
        this.self = self;
        this.host = host;
        this.nanoTime = nanoTime;
        this.checkedNanos = nanoTime.getAsLong();
    }

    Optional<String> problem() {
        return isUnreachable ? Optional.of(PROBLEM) : Optional.empty();
    }

    /** The probes of the membership wake the loop often enough for this. */
    void onTick() {
        long now = nanoTime.getAsLong();
        if (now - checkedNanos < (probe == null || probe.isDone() ? PROBE_INTERVAL : PROBE_LOST_AFTER).toNanos()) {
            return;
        }
        boolean suspectsPartition =
                host.suspectsPartition() && host.isConfirmedSince(checkedNanos - PROBE_INTERVAL.toNanos());
        boolean hasFailed = suspectsPartition && probe != null && probe.isCompletedExceptionally();
        if (hasFailed && !isUnreachable) {
            log.warn("[{}] {}", self, PROBLEM);
        }
        isUnreachable = hasFailed;
        probe = suspectsPartition && suspectedBefore ? host.probeLeader() : null;
        suspectedBefore = suspectsPartition;
        checkedNanos = now;
    }
}
