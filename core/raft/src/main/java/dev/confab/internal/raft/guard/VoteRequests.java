package dev.confab.internal.raft.guard;

import dev.confab.internal.journal.Position;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import org.jspecify.annotations.Nullable;

/** What polls and votes, which the engine knows as two kinds of request, have in common. */
public final class VoteRequests {

    private VoteRequests() {}

    /** Who asks to be elected; null where the request asks for something else. */
    public static @Nullable MemberId candidate(RaftRequest request) {
        if (request instanceof PollRequest poll) {
            return poll.candidate();
        }
        return request instanceof VoteRequest vote ? vote.candidate() : null;
    }

    /** Where the log of the candidate ends. */
    static Position last(RaftRequest request) {
        return request instanceof PollRequest poll
                ? new Position(poll.lastLogTerm(), poll.lastLogIndex())
                : new Position(((VoteRequest) request).lastLogTerm(), ((VoteRequest) request).lastLogIndex());
    }

    static RaftRequest withLast(RaftRequest request, Position last) {
        return request instanceof PollRequest poll
                ? new PollRequest(poll.term(), poll.candidate().id(), last.index(), last.term())
                : new VoteRequest(
                        ((VoteRequest) request).term(),
                        ((VoteRequest) request).candidate().id(),
                        last.index(),
                        last.term());
    }

    static RaftResponse no(RaftRequest request, long term) {
        return request instanceof PollRequest
                ? PollResponse.builder()
                        .withStatus(RaftResponse.Status.OK)
                        .withTerm(term)
                        .withAccepted(false)
                        .build()
                : vote(term, false);
    }

    static RaftResponse vote(long term, boolean isYes) {
        return VoteResponse.builder()
                .withStatus(RaftResponse.Status.OK)
                .withTerm(term)
                .withVoted(isYes)
                .build();
    }
}
