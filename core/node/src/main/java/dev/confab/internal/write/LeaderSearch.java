package dev.confab.internal.write;

import dev.confab.gossip.wire.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whom a node that does not vote asks who leads: one peer after the other. Just after its leader has failed, it asks only the other voters.
 * Followers would name the old leader, and each node that is cut off with it would cost a timeout. Thread-safe.
 */
public final class LeaderSearch {

    /** Long enough for an election. It must end, because this node may not know the present voters. */
    static final Duration VOTERS_ONLY = Duration.ofSeconds(3);

    private record Failure(PeerId leader, long nanos) {}

    private final Supplier<List<PeerId>> peers;
    private final Predicate<PeerId> isVoter;
    private final LongSupplier nanoTime;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile @Nullable Failure failure;

    public LeaderSearch(Supplier<List<PeerId>> peers, Predicate<PeerId> isVoter, LongSupplier nanoTime) {
        this.peers = peers;
        this.isVoter = isVoter;
        this.nanoTime = nanoTime;
    }

    void onLeaderFailed(PeerId leader) {
        failure = new Failure(leader, nanoTime.getAsLong());
    }

    /** Null if no peer is known. */
    @Nullable
    PeerId next() {
        List<PeerId> all = peers.get();
        Failure last = failure;
        List<PeerId> voters = last == null || nanoTime.getAsLong() - last.nanos() >= VOTERS_ONLY.toNanos()
                ? List.of()
                : all.stream()
                        .filter(peer -> isVoter.test(peer) && !peer.equals(last.leader()))
                        .toList();
        List<PeerId> choice = voters.isEmpty() ? all : voters;
        return choice.isEmpty() ? null : choice.get(Math.floorMod(turn.getAndIncrement(), choice.size()));
    }
}
