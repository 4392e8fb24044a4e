package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Pulls what this log misses from a peer that is ahead: entries, or a snapshot chunk by chunk. One request at a time; an
 * unanswered one is repeated with another peer, where a download that was begun goes on if that peer has the very same
 * snapshot. Who is told to ask another asks one that is ahead, or else anybody. On a node that believes only voters,
 * {@link PullSources} chooses whom to ask, and only their ranges and snapshots come here. Confined to the node loop.
 */
final class Puller {

    /** How many are asked out of the blue, one after the other, before this node waits. */
    private static final int STRANGERS_MAX = 3;

    private final EntryReceiver entryReceiver;
    private final BroadcastHost host;
    private final BroadcastOptions options;
    private final PeerHeads heads;
    private final PendingPull slot;
    private final PullDelay delay;
    private final @Nullable PullSources sources;
    private @Nullable SnapshotDownload download;
    private @Nullable PeerId goingOnWith;
    private long patienceNanos;
    private int timeouts;
    private int strangers;

    /** Whether a new node pauses only because it was sent away before it knew another peer. */
    private boolean awaitsAnother;

    private boolean wasSentAway;

    Puller(
            EntryReceiver entryReceiver,
            BroadcastHost host,
            BroadcastOptions options,
            PeerHeads heads,
            PendingPull slot) {
        this.entryReceiver = entryReceiver;
        this.host = host;
        this.options = options;
        this.heads = heads;
        this.slot = slot;
        this.delay = new PullDelay(host, options, heads);
        VoterTrust trust = host.voterTrust();
        this.sources = trust == null ? null : new PullSources(trust, heads, options);
    }

    List<OutgoingBroadcast> pullIfBehind(long nowNanos) {
        if (download != null && !entryReceiver.head().isBehind(download.label().head())) {
            download = null;
        }
        slot.expire(host.links(), nowNanos).ifPresent(asked -> {
            heads.askedInVain(asked);
            timeouts++;
        });
        if (awaitsAnother && slot.isTaken()) {
            heads.unasked(entryReceiver.head(), nowNanos)
                    .map(PeerHeads.Claim::peer)
                    .or(heads::stranger)
                    .ifPresent(this::goOnWith);
        }
        if (slot.isTaken()) {
            return List.of();
        }
        awaitsAnother = false;
        if (goingOnWith != null) {
            PeerId peer = goingOnWith;
            goingOnWith = null;
            return List.of(ask(peer, nowNanos));
        }
        Optional<Head> wanted = heads.wanted(entryReceiver.head(), nowNanos);
        if (wanted.isPresent() && delay.isActive(entryReceiver.head(), nowNanos)) {
            patienceNanos = patienceNanos(wanted.get());
            return delay.nextNeighbour(nowNanos)
                    .map(peer -> List.of(ask(peer, nowNanos)))
                    .orElse(List.of());
        }
        return pullFromAnybody(nowNanos);
    }

    private List<OutgoingBroadcast> pullFromAnybody(long nowNanos) {
        if (sources != null) {
            Optional<PullSources.Source> source = sources.next(entryReceiver.head(), nowNanos);
            source.ifPresent(chosen -> patienceNanos = chosen.patienceNanos());
            return source.map(chosen -> List.of(ask(chosen.peer(), nowNanos))).orElse(List.of());
        }
        Optional<PeerHeads.Claim> ahead = heads.ahead(entryReceiver.head(), nowNanos);
        if (heads.isNobodyAhead()) {
            timeouts = 0; // what was in vain has come by push; the next hole is another matter
        }
        return ahead.map(claim -> {
                    patienceNanos = patienceNanos(claim.head());
                    return List.of(ask(claim.peer(), nowNanos));
                })
                .orElse(List.of());
    }

    /** Whether an answer is awaited, or somebody is to be asked. */
    boolean isBusy() {
        return slot.isTaken() || goingOnWith != null || !heads.isNobodyAhead();
    }

    /** Notes that this peer is believed. */
    void onBelieved(PeerId peer) {
        if (sources != null) {
            sources.heardVoter(peer);
        }
    }

    /** Takes a head that may be invented. One that contradicts the log is no alarm, but a reason to ask a voter, whose answer may be one. */
    void onUnprovenHead(PeerId from, Head head, boolean mayHaveSignature, long askableNanos) {
        Head ours = entryReceiver.head();
        boolean isContradiction = PeerHeads.contradicts(head, ours);
        boolean isProvable = !isContradiction && head.epoch().equals(ours.epoch());
        Objects.requireNonNull(sources).heardFollower(from, mayHaveSignature && isProvable);
        Head next = new Head(ours.epoch(), ours.revision() + 1, ours.chain());
        heads.heard(from, isContradiction ? next : head, ours, askableNanos);
    }

    /** A peer that is not believed has answered. If that was not enough, a voter is asked next. */
    void onFollowerAnswered(PeerId from, long request) {
        if (slot.isAnswer(from, request)) {
            slot.free();
        }
    }

    void onRange(PeerId from, BroadcastMessage.Range range, long nowNanos) {
        boolean isProgress = false;
        ForwardScope forwardScope = entryReceiver.wayOfPulled();
        for (Entry entry : range.entries()) {
            EntryLog.Result result = entryReceiver.take(from, forwardScope, entry);
            isProgress |= result == EntryLog.Result.APPLIED;
            if (result == EntryLog.Result.CLASH || result == EntryLog.Result.GAP) {
                break;
            }
        }
        if (slot.isAnswer(from, range.request())) { // else it is late, and welcome
            heads.heard(from, range.head(), entryReceiver.head(), nowNanos);
            done(from, isProgress, range.head());
        }
    }

    void onLater(PeerId from, BroadcastMessage.Later later, long nowNanos) {
        if (!slot.isAnswer(from, later.request())) {
            return;
        }
        if (download == null && delay.onLater(from, nowNanos)) {
            slot.free();
            return;
        }
        if (sources != null) {
            sources.onVoterBusy();
            // Another voter may have another snapshot, and the download would begin again.
            goingOnWith = download == null ? null : from;
            slot.failUntil(download == null ? nowNanos : nowNanos + options.retryNanos());
            return;
        }
        heads.askedInVain(from);
        Optional<PeerId> other = download == null ? another(nowNanos) : Optional.empty();
        if (other.isPresent()) {
            slot.free();
            goingOnWith = other.get();
        } else {
            strangers = 0;
            slot.failUntil(nowNanos + options.retryNanos());
            awaitsAnother =
                    !wasSentAway && download == null && entryReceiver.head().revision() == 0;
        }
        wasSentAway = true; // only the first pause may end early, or a crowd would ask one busy peer after the other
    }

    /** No answer will come from that peer. */
    void onRefused(PeerId peer, long nowNanos) {
        if (slot.isAsked(peer)) {
            slot.failUntil(sources == null ? nowNanos + options.retryNanos() : nowNanos);
        }
    }

    void onOffer(PeerId from, BroadcastMessage.SnapshotOffer offer) {
        if (!slot.isAnswer(from, offer.request())) {
            return;
        }
        SnapshotId label = offer.label();
        Optional<String> objection = label.objection(options);
        if (heads.isClash(label.head(), entryReceiver.head())) {
            heads.clashed(from, label.head(), entryReceiver.head());
            slot.fail();
        } else if (!entryReceiver.head().isBehind(label.head())) {
            slot.free();
        } else if (objection.isPresent()) {
            reject(from, label.head(), objection.get());
        } else {
            if (download == null || !download.label().equals(label)) {
                download = new SnapshotDownload(label);
            }
            goOn(from, download);
        }
    }

    void onChunk(PeerId from, BroadcastMessage.Chunk chunk) {
        if (!slot.isAnswer(from, chunk.request())) {
            return;
        }
        if (download == null) {
            slot.free();
        } else if (download.add(chunk)) {
            goOn(from, download);
        } else {
            reject(from, download.label().head(), "chunk " + chunk.index() + " is damaged or not the one asked for");
        }
    }

    private OutgoingBroadcast ask(PeerId peer, long nowNanos) {
        long number =
                slot.take(peer, nowNanos + patienceNanos + 2 * host.links().roundTripNanos());
        BroadcastMessage request = download == null
                ? new BroadcastMessage.Pull(number, entryReceiver.head(), options.rangeBytesMax())
                : new BroadcastMessage.PullChunk(number, entryReceiver.head(), download.label(), download.nextIndex());
        return OutgoingBroadcast.of(peer, request);
    }

    /**
     * A few entries are there at once or not at all; the more requests were in vain, the less is this so. One in vain is a lost
     * message, and the next waits no longer than it did; two are a sign that all is slow.
     */
    private long patienceNanos(Head theirs) {
        boolean isQuick = download == null && Distance.isNear(entryReceiver.head(), theirs);
        long quick = options.retryNanos() << Math.min(Math.max(0, timeouts - 1), 16);
        return isQuick ? Math.min(quick, options.requestTimeoutNanos()) : options.requestTimeoutNanos();
    }

    private Optional<PeerId> another(long nowNanos) {
        Optional<PeerId> ahead = heads.unasked(entryReceiver.head(), nowNanos).map(PeerHeads.Claim::peer);
        return ahead.isPresent() || strangers++ >= STRANGERS_MAX ? ahead : heads.stranger();
    }

    private void goOn(PeerId from, SnapshotDownload current) {
        if (!current.isComplete()) {
            goOnWith(from);
            return;
        }
        download = null;
        boolean isInstalled = current.assemble().map(entryReceiver::install).orElse(false);
        if (isInstalled) {
            done(from, true, entryReceiver.head());
        } else if (heads.isClash(current.label().head(), entryReceiver.head())) {
            heads.clashed(from, current.label().head(), entryReceiver.head());
            slot.free();
        } else if (entryReceiver.head().isBehind(current.label().head())) {
            reject(from, current.label().head(), "its content is not what its hash or its head says");
        } else {
            slot.free();
        }
    }

    /** Frees the slot after progress, and where the peer has nothing for us; else the peer makes no sense for a while. */
    private void done(PeerId from, boolean isProgress, Head theirs) {
        boolean isStillBehind = entryReceiver.head().isBehind(theirs);
        if (isProgress) {
            timeouts = 0;
            strangers = 0;
        }
        if (!isProgress && isStillBehind) {
            heads.askedInVain(from);
            slot.fail();
            return;
        }
        if (isStillBehind) {
            goOnWith(from);
        } else {
            slot.free();
        }
    }

    private void goOnWith(PeerId peer) {
        slot.free();
        goingOnWith = peer;
        patienceNanos = options.requestTimeoutNanos();
    }

    private void reject(PeerId from, Head head, String reason) {
        download = null;
        heads.askedInVain(from);
        slot.fail();
        host.onSnapshotRejected(from, head, reason);
    }
}
