package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Push;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends what is in the {@link ForwardQueue} to this node's share of the tree. A voter first signs a push that its receivers are to pass on.
 * Entries that arrive meanwhile stay in the queue, so the next signature covers them all. Confined to the node loop.
 */
final class Pusher {

    /** How many batches wait for their turn to be signed. Older ones go unsigned. */
    static final int WAITING_MAX = 8;

    /** With several regions, a larger entry is only announced, and each node pulls it from a neighbour; see {@link PullDelay}. */
    static final int CROSSING_BYTES_MAX = 32 * 1024;

    private final ForwardQueue queue;
    private final BroadcastHost host;
    private final PushPeers pushPeers;
    private final FanoutLoad fanoutLoad;
    private final RecentSignatures signatures;
    private final @Nullable VoterTrust trust;
    private ForwardQueue.@Nullable Batch beingSigned;
    private List<PeerId> children = List.of();

    Pusher(
            ForwardQueue queue,
            BroadcastHost host,
            PushPeers pushPeers,
            FanoutLoad fanoutLoad,
            RecentSignatures signatures) {
        this.queue = queue;
        this.host = host;
        this.pushPeers = pushPeers;
        this.fanoutLoad = fanoutLoad;
        this.signatures = signatures;
        this.trust = host.voterTrust();
    }

    List<OutgoingBroadcast> push(long nowNanos) {
        List<OutgoingBroadcast> out = new ArrayList<>();
        while (queue.size() > (beingSigned == null ? 0 : WAITING_MAX)) {
            ForwardQueue.Batch batch = queue.remove();
            ForwardTargets share = shareOf(batch);
            if (trust != null && beingSigned == null && needsSignature(trust, batch, share)) {
                trust.sign(batch.lastHead());
                beingSigned = batch;
            } else {
                out.addAll(send(batch, share, nowNanos));
            }
        }
        return out;
    }

    /** The receivers of the last push. */
    List<PeerId> children() {
        return children;
    }

    /** Sends the batch that was being signed; unsigned if signing failed. */
    List<OutgoingBroadcast> onSigned(byte @Nullable [] signature, long nowNanos) {
        ForwardQueue.Batch batch = Objects.requireNonNull(beingSigned);
        beingSigned = null;
        if (signature != null) {
            signatures.add(batch.lastHead(), signature);
        }
        return send(batch, shareOf(batch), nowNanos);
    }

    private boolean needsSignature(VoterTrust trust, ForwardQueue.Batch batch, ForwardTargets share) {
        return !share.forwardScope().hasEnded()
                && !signatures.has(batch.lastHead())
                && trust.isVoter()
                && share.to().stream().anyMatch(trust::wantsSignatures);
    }

    private boolean isOnlyAnnounced(ForwardQueue.Batch batch) {
        return host.links().spansRegions()
                && batch.entries().stream().anyMatch(entry -> entry.bytes().length > CROSSING_BYTES_MAX);
    }

    private ForwardTargets shareOf(ForwardQueue.Batch batch) {
        return host.broadcastTree().share(host.self(), batch.forwardScope(), pushPeers::isQuiet);
    }

    private List<OutgoingBroadcast> send(ForwardQueue.Batch batch, ForwardTargets share, long nowNanos) {
        if (!share.to().isEmpty()) {
            children = share.to();
        }
        if (!share.to().isEmpty() && isOnlyAnnounced(batch)) {
            return List.of(new OutgoingBroadcast(share.to(), new BroadcastMessage.News(batch.lastHead())));
        }
        fanoutLoad.pushed(share.to().size(), batch.forwardScope().isBeginning(), nowNanos);
        if (!share.forwardScope().hasEnded()) {
            pushPeers.await(share.to(), nowNanos + host.links().roundTripNanos());
        }
        if (share.to().isEmpty()) {
            return List.of();
        }
        Push push = new Push(share.forwardScope(), batch.entries());
        if (trust == null || !signatures.has(batch.lastHead())) {
            return List.of(new OutgoingBroadcast(share.to(), push));
        }
        Map<Boolean, List<PeerId>> byWantsSignatures =
                share.to().stream().collect(Collectors.partitioningBy(trust::wantsSignatures));
        return byWantsSignatures.entrySet().stream()
                .filter(group -> !group.getValue().isEmpty())
                .map(group ->
                        new OutgoingBroadcast(group.getValue(), group.getKey() ? signatures.attachTo(push) : push))
                .toList();
    }
}
