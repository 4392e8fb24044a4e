package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.text.ReleasedText;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The peers that are asked in turn for a part of the history: all voters and a few others. Knows whether a round that brought nothing shows
 * that nobody has it. Thread-safe.
 */
final class PeerRound {

    /** How many peers one round may grow to, if most of them keep no history. */
    static final int PEERS_MAX = 100;

    /** What a round that brought nothing shows. */
    enum Outcome {
        /** The voters said so; without voters, some peer that keeps a history. */
        NOBODY_HAS_IT,
        /** A voter was busy or silent, or became known after the round began. */
        VOTER_MISSING,
        /** A voter is still asking others. Readers wait for it; backfills do not, or new voters would wait for each other. */
        VOTER_FILLING,
        /** No voter is known, and no other peer with a history has answered. */
        UNANSWERED
    }

    private enum Reply {
        HAS_NO_MORE,
        KEEPS_NONE,
        IS_FILLING,
        FAILED
    }

    private final PeerHistories peers;
    private final List<PeerId> voters;
    private final Set<PeerId> members = new HashSet<>();
    private final Queue<PeerId> waiting = new ArrayDeque<>();
    private final Map<PeerId, Reply> replies = new HashMap<>();

    PeerRound(PeerHistories peers) {
        this(peers, List.of());
    }

    /** A round that begins with those peers. */
    PeerRound(PeerHistories peers, List<PeerId> first) {
        this.peers = peers;
        this.voters = peers.voters();
        first.forEach(this::add);
        peers.some().forEach(this::add);
        voters.forEach(this::add);
    }

    private void add(PeerId peer) {
        if (members.add(peer)) {
            waiting.add(peer);
        }
    }

    /** The peer to ask; null when the round is over. */
    synchronized @Nullable PeerId current() {
        return waiting.peek();
    }

    /** Another part is wanted now, so what the voters have said no longer counts. */
    synchronized void onNewQuestion() {
        voters.stream().filter(replies::containsKey).forEach(waiting::add);
        voters.forEach(replies::remove);
    }

    /** The current peer has answered that it has no more. */
    synchronized void onExhausted() {
        note(Reply.HAS_NO_MORE);
    }

    /** The request to the current peer has failed. Without a voter's answer, a peer that keeps no history is replaced by another. */
    synchronized void onFailed(Throwable failure) {
        String text = String.valueOf(Failures.unwrap(failure).getMessage());
        if (!ReleasedText.NO_HISTORY.isIn(text)) {
            note(ReleasedText.HISTORY_FILLING.isIn(text) ? Reply.IS_FILLING : Reply.FAILED);
            return;
        }
        note(Reply.KEEPS_NONE);
        if (!hasVoterAnswered() && members.size() < PEERS_MAX) {
            peers.another(members).ifPresent(this::add);
        }
    }

    private void note(Reply reply) {
        Optional.ofNullable(waiting.poll()).ifPresent(peer -> replies.put(peer, reply));
    }

    synchronized Outcome outcome() {
        if (hasVoterReplied(Reply.FAILED) || hasMissedVoter()) {
            return Outcome.VOTER_MISSING;
        } else if (hasVoterReplied(Reply.IS_FILLING)) {
            return Outcome.VOTER_FILLING;
        }
        return voters.isEmpty() && !replies.containsValue(Reply.HAS_NO_MORE)
                ? Outcome.UNANSWERED
                : Outcome.NOBODY_HAS_IT;
    }

    boolean isVoter(PeerId peer) {
        return voters.contains(peer);
    }

    synchronized boolean hasVoterAnswered() {
        return hasVoterReplied(Reply.HAS_NO_MORE);
    }

    boolean hasMissedVoter() {
        return !voters.containsAll(peers.voters());
    }

    private boolean hasVoterReplied(Reply reply) {
        return voters.stream().anyMatch(voter -> replies.get(voter) == reply);
    }
}
