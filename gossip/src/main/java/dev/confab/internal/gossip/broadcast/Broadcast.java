package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Brings every entry to every peer's log. A new entry is pushed at once down the tree of the {@link BroadcastTree}; each node brings on
 * what its log has verified, without a timer on the way. Timers only repair: heads are told along {@link HeadAnnouncer other
 * links}, and by the membership with every probe, and whoever misses something pulls it from a peer that is ahead, with one
 * request at a time; see {@link Puller}. Messages may be lost, late, doubled and out of order: the log checks each entry, and
 * heads are told over and over.
 *
 * <p>With a {@link VoterTrust}, the log gets only what came straight from a voter or leads to a head that a voter signed: see {@link
 * FollowerMessages}. Confined to the node loop.
 */
public final class Broadcast {

    private final EntryLog log;
    private final BroadcastHost host;
    private final BroadcastOptions options;
    private final EarlyEntries early;
    private final PeerHeads heads;
    private final ForwardQueue forwardQueue;
    private final EntryReceiver entryReceiver;
    private final PushPeers pushPeers;
    private final HeadAnnouncer headAnnouncer;
    private final RecentSignatures signatures = new RecentSignatures();
    private final Pusher pusher;
    private final Puller puller;
    private final PullAnswers answers;
    private final @Nullable FollowerMessages followers;
    private @Nullable PeerId parent;

    /** @param random numbers the requests and chooses whom to ask */
    public Broadcast(EntryLog log, BroadcastHost host, BroadcastOptions options, Random random) {
        this.log = log;
        this.host = host;
        this.options = options;
        this.early = new EarlyEntries(options);
        this.heads = new PeerHeads(options.peersMax(), log, host, random);
        this.forwardQueue = new ForwardQueue(options, log.head());
        this.entryReceiver = new EntryReceiver(log, heads, early, forwardQueue);
        this.pushPeers = new PushPeers(options);
        this.headAnnouncer = new HeadAnnouncer(options, log.head());
        FanoutLoad fanoutLoad = new FanoutLoad(options);
        this.pusher = new Pusher(forwardQueue, host, pushPeers, fanoutLoad, signatures);
        this.puller = new Puller(entryReceiver, host, options, heads, new PendingPull(random));
        this.answers = new PullAnswers(log, host, options, fanoutLoad, signatures);
        VoterTrust trust = host.voterTrust();
        this.followers = trust == null
                ? null
                : new FollowerMessages(entryReceiver, puller, signatures, new VerificationQueue(trust, options));
    }

    /**
     * Pushes entries that were committed here, in their order. The caller has applied them to the log already, or is about to
     * by its own way.
     *
     * @param entries at most {@link BroadcastMessage.Range#ENTRIES_MAX}
     */
    public List<OutgoingBroadcast> onCommitted(List<Entry> entries, long nowNanos) {
        ForwardScope beginning =
                new ForwardScope(TreePosition.of(host.self(), 0).position(), 0);
        entries.forEach(entry -> forwardQueue.add(beginning, entry));
        return broughtOn(nowNanos);
    }

    /** Call it every few tens of milliseconds; repeats what was not answered, forgets what is not needed. */
    public List<OutgoingBroadcast> onTick(long nowNanos) {
        answers.onTick(nowNanos);
        pushPeers.onTick(host::broadcastTree, nowNanos);
        List<OutgoingBroadcast> out = broughtOn(nowNanos);
        if (headAnnouncer.isDue(log.head(), nowNanos)) {
            Collection<PeerId> lazy = host.broadcastTree().lazyLinks(host.self());
            List<PeerId> told = headAnnouncer.tell(log.head(), lazy, pushPeers.quiet(), nowNanos);
            if (!told.isEmpty()) {
                out.add(new OutgoingBroadcast(told, new BroadcastMessage.News(log.head())));
            }
        }
        out.addAll(puller.pullIfBehind(nowNanos));
        return out;
    }

    /**
     * Whether something is to be told, or an answer to be awaited, by a time in the near future: until that is over {@link #onTick}
     * must be called every few tens of milliseconds. Else only a message gives it something to do, and old snapshots are
     * dropped whenever it is called.
     */
    public boolean isWaiting() {
        return pushPeers.isAwaiting() || headAnnouncer.isPending(log.head()) || puller.isBusy();
    }

    /** A peer that is believed has come that far, and what is missing here is wanted at once. */
    public List<OutgoingBroadcast> onMissing(PeerId from, Head head, long nowNanos) {
        heard(Sender.believed(from), head, nowNanos);
        return puller.pullIfBehind(nowNanos);
    }

    /** A probe says that the peer has come that far. */
    public List<OutgoingBroadcast> onProbe(Sender from, Head head, long nowNanos) {
        long leastNanos = isLastResort(from.node(), head) ? options.requestTimeoutNanos() : 0;
        heard(from, head, nowNanos + graceNanos(head, leastNanos));
        return puller.pullIfBehind(nowNanos);
    }

    /** Takes in a message of a peer that is believed and wants no signatures. */
    public List<OutgoingBroadcast> onMessage(PeerId from, BroadcastMessage message, long nowNanos) {
        return onMessage(Sender.believed(from), message, nowNanos);
    }

    /** Takes in a message. */
    public List<OutgoingBroadcast> onMessage(Sender from, BroadcastMessage message, long nowNanos) {
        List<OutgoingBroadcast> out = new ArrayList<>();
        pushPeers.heard(from.node());
        BroadcastMessage content = message instanceof BroadcastMessage.Signed signed ? signed.message() : message;
        if (content instanceof BroadcastMessage.Push push
                && !push.forwardScope().hasEnded()) {
            parent = from.node();
            headAnnouncer.confirm(from.node());
        }
        if (message instanceof BroadcastMessage.News told) {
            heard(from, told.head(), nowNanos + graceNanos(told.head(), options.graceNanos()));
            out.addAll(puller.pullIfBehind(nowNanos));
        } else if (message instanceof BroadcastMessage.Pull pull) {
            out.add(OutgoingBroadcast.of(from.node(), answers.answer(from, pull, nowNanos)));
        } else if (message instanceof BroadcastMessage.PullChunk pull) {
            out.add(OutgoingBroadcast.of(from.node(), answers.answer(from, pull, nowNanos)));
        } else if (from.isBelieved()) {
            onBelieved(from.node(), message, nowNanos);
        } else {
            Objects.requireNonNull(followers).onMessage(from, message, nowNanos);
        }
        return forwardAndPull(out, nowNanos);
    }

    /** Takes the result of {@link VoterTrust#sign}: null if signing failed. */
    public List<OutgoingBroadcast> onSigned(byte @Nullable [] signature, long nowNanos) {
        List<OutgoingBroadcast> signed = pusher.onSigned(signature, nowNanos); // before anything is allocated
        return forwardAndPull(new ArrayList<>(signed), nowNanos);
    }

    /** Takes the result of {@link VoterTrust#verify}. */
    public List<OutgoingBroadcast> onVerified(boolean isValid, long nowNanos) {
        Objects.requireNonNull(followers).onVerified(isValid, nowNanos);
        return forwardAndPull(new ArrayList<>(), nowNanos);
    }

    /** A message to the peer could not be sent, as when too much waits for it: it is told heads only, and not waited for. */
    public void onRefused(PeerId peer, long nowNanos) {
        pushPeers.refused(peer);
        puller.onRefused(peer, nowNanos);
    }

    /** The peers that this node is likely to send to at the next commit. */
    public List<PeerId> links() {
        List<PeerId> links = new ArrayList<>(host.broadcastTree().lazyLinks(host.self()));
        links.addAll(pusher.children());
        Optional.ofNullable(parent).ifPresent(links::add);
        return links;
    }

    EarlyEntries early() {
        return early;
    }

    int snapshotsKept() {
        return answers.snapshotsKept();
    }

    /**
     * Whether a pull from that prober needs a new connection, for entries that the push or a lazy link is likely to bring. Without a wait, a
     * slow push would start handshakes between random pairs of nodes, which would slow it further.
     */
    private boolean isLastResort(PeerId prober, Head head) {
        return log.head().isBehind(head)
                && Distance.isNear(log.head(), head)
                && host.links().needsHandshake(prober)
                && !host.links().wasCutOffFrom(prober)
                && host.broadcastTree().hasLazyLinks(); // last, since it may have to build the tree
    }

    /** How long the push that leads to that head may still be on its way. */
    private long graceNanos(Head head, long leastNanos) {
        return Distance.isNear(log.head(), head) ? leastNanos + host.links().roundTripNanos() : 0;
    }

    private void heard(Sender from, Head head, long askableNanos) {
        if (from.isBelieved()) {
            puller.onBelieved(from.node());
            heads.heard(from.node(), head, log.head(), askableNanos);
        } else {
            puller.onUnprovenHead(from.node(), head, from.wantsSignatures(), askableNanos);
        }
    }

    private void onBelieved(PeerId from, BroadcastMessage message, long nowNanos) {
        puller.onBelieved(from);
        if (message instanceof BroadcastMessage.Signed signed) {
            signatures.add(signed.message().lastHead(), signed.signature());
            onBelieved(from, signed.message(), nowNanos);
        } else if (message instanceof BroadcastMessage.Push push) {
            for (Entry entry : push.entries()) {
                entryReceiver.take(from, push.forwardScope(), entry);
                heads.atLeast(from, entry.head(), log.head(), nowNanos);
            }
        } else if (message instanceof BroadcastMessage.Range range) {
            puller.onRange(from, range, nowNanos);
        } else if (message instanceof BroadcastMessage.Later later) {
            puller.onLater(from, later, nowNanos);
        } else if (message instanceof BroadcastMessage.SnapshotOffer offer) {
            puller.onOffer(from, offer);
        } else if (message instanceof BroadcastMessage.Chunk chunk) {
            puller.onChunk(from, chunk);
        }
    }

    /** Adds what can be forwarded by now, and the next pull. */
    private List<OutgoingBroadcast> forwardAndPull(List<OutgoingBroadcast> out, long nowNanos) {
        out.addAll(broughtOn(nowNanos));
        out.addAll(puller.pullIfBehind(nowNanos));
        return out;
    }

    /** Whatever this node can vouch for by now goes to its share of the peers. */
    private List<OutgoingBroadcast> broughtOn(long nowNanos) {
        if (followers != null) {
            followers.forwardPending();
        }
        entryReceiver.drain();
        return pusher.push(nowNanos);
    }
}
