package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses whom a node that believes only voters pulls from. A claim that a peer is ahead starts a round: that peer is asked once, if it may
 * be able to prove what it has, then one voter after the other. A claim that no voter confirms is forgotten, and a pause follows. So a lie
 * costs one round, and that round fetches whatever is really missing. Confined to the node loop.
 */
final class PullSources {

    /** How many voters are asked in one round. A voter may itself lag for a moment. */
    static final int VOTERS_PER_ROUND_MAX = 5;

    /** Whom to ask, and how long to wait for the answer. */
    record Source(PeerId peer, long patienceNanos) {}

    private final VoterTrust trust;
    private final PeerHeads heads;
    private final BroadcastOptions options;

    /** The peers that are worth asking about their own claim, and how long to wait for each. */
    private final Map<PeerId, Long> timeoutNanosByPeer = new LinkedHashMap<>();

    /** The candidates that have not answered as voters since they were asked, the least recently asked first. */
    private final Set<PeerId> silent = new LinkedHashSet<>();

    private final Set<PeerId> askedInRound = new HashSet<>();
    private PeerHeads.@Nullable Claim claim;
    private boolean wasVoterBusy;
    private @Nullable Long pauseEndNanos;

    PullSources(VoterTrust trust, PeerHeads heads, BroadcastOptions options) {
        this.trust = trust;
        this.heads = heads;
        this.options = options;
    }

    /** The peer has proven a voter's certificate. */
    void heardVoter(PeerId peer) {
        silent.remove(peer);
        addProver(peer, options.requestTimeoutNanos());
    }

    /** A follower gets little time, since it may be lying; a late answer still counts. */
    void heardFollower(PeerId peer, boolean mayHaveSignature) {
        if (mayHaveSignature) {
            addProver(peer, options.retryNanos());
        } else {
            timeoutNanosByPeer.remove(peer);
        }
    }

    /** A voter has more than this node, but no time now: the claim stays for another round. */
    void onVoterBusy() {
        wasVoterBusy = true;
    }

    /** Whom to ask now, given that no answer is awaited. */
    Optional<Source> next(Head ours, long nowNanos) {
        if (claim != null && ours.isBehind(claim.head())) {
            return nextVoter(claim, nowNanos);
        }
        claim = null;
        if (pauseEndNanos != null && nowNanos - pauseEndNanos < 0) {
            return Optional.empty();
        }
        return heads.ahead(ours, nowNanos).flatMap(ahead -> beginRound(ahead, nowNanos));
    }

    private Optional<Source> beginRound(PeerHeads.Claim ahead, long nowNanos) {
        claim = ahead;
        askedInRound.clear();
        wasVoterBusy = false;
        Long patienceNanos = timeoutNanosByPeer.get(ahead.peer());
        return patienceNanos == null
                ? nextVoter(ahead, nowNanos)
                : Optional.of(new Source(ahead.peer(), patienceNanos));
    }

    private Optional<Source> nextVoter(PeerHeads.Claim unconfirmed, long nowNanos) {
        Optional<PeerId> voter = askedInRound.size() < VOTERS_PER_ROUND_MAX ? unaskedVoter() : Optional.empty();
        if (voter.isEmpty()) {
            if (!wasVoterBusy) {
                heads.forget(unconfirmed);
            }
            claim = null;
            pauseEndNanos = nowNanos + options.retryNanos();
            return Optional.empty();
        }
        askedInRound.add(voter.get());
        silent.remove(voter.get());
        silent.add(voter.get());
        BoundedSets.trim(silent, options.peersMax());
        return Optional.of(new Source(voter.get(), options.requestTimeoutNanos()));
    }

    private Optional<PeerId> unaskedVoter() {
        List<PeerId> unasked = trust.candidates().stream()
                .filter(peer -> !askedInRound.contains(peer))
                .toList();
        return unasked.stream()
                .filter(peer -> !silent.contains(peer))
                .findFirst()
                .or(() -> silent.stream().filter(unasked::contains).findFirst());
    }

    private void addProver(PeerId peer, long patienceNanos) {
        timeoutNanosByPeer.remove(peer);
        timeoutNanosByPeer.put(peer, patienceNanos);
        BoundedSets.trim(timeoutNanosByPeer.keySet(), options.peersMax());
    }
}
