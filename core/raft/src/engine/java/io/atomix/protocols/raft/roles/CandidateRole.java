package io.atomix.protocols.raft.roles;

import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.utils.Quorum;
import io.atomix.storage.journal.Indexed;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Takes the place of the engine's own class: a voter that stands for election in one term. After a timeout it polls as a follower does,
 * and goes on counting votes meanwhile. A voter answers the poll after the vote, so a slow vote can still win. The engine's began a new term
 * with each timeout, and never won if storing a vote took longer than that. Confined to the engine's thread.
 */
public final class CandidateRole extends FollowerRole {

    private final long term;

    public CandidateRole(RaftContext context) {
        super(context);
        this.term = context.getTerm() + 1;
    }

    @Override
    public RaftServer.Role role() {
        return RaftServer.Role.CANDIDATE;
    }

    @Override
    public CompletableFuture<RaftRole> start() {
        return super.start().thenApply(started -> {
            raft.setTerm(term);
            raft.setLastVotedFor(raft.localMemberId());
            waitForLeader(); // again: storing term and vote must not use up the timeout
            requestVotes();
            return this;
        });
    }

    /** Polls at once: this voter already waited to catch up as a follower. */
    @Override
    void timedOut() {
        poll();
    }

    /** Becomes a follower first, because the engine ignores a transition to the current role. */
    @Override
    void stand() {
        raft.transition(RaftServer.Role.FOLLOWER);
        super.stand();
    }

    private void requestVotes() {
        List<DefaultRaftMember> others = otherVoters();
        if (others.isEmpty()) {
            decided(true);
            return;
        }
        Quorum quorum = new Quorum(raft.getCluster().getQuorum(), this::decided);
        VoteRequest request = voteRequest();
        others.forEach(voter -> raft.getProtocol()
                .vote(voter.memberId(), request)
                .whenCompleteAsync((response, failure) -> countVote(response, failure, quorum), raft.getThreadContext()));
    }

    private VoteRequest voteRequest() {
        Indexed<RaftLogEntry> last = raft.getLogWriter().getLastEntry();
        return VoteRequest.builder()
                .withTerm(term)
                .withCandidate(raft.localMemberId())
                .withLastLogIndex(last == null ? 0 : last.index())
                .withLastLogTerm(last == null ? 0 : last.entry().term())
                .build();
    }

    private void countVote(VoteResponse response, Throwable failure, Quorum quorum) {
        if (!isRunning()) {
            return;
        }
        if (failure != null) {
            log.debug("a vote request of term {} failed: {}", term, failure.getMessage());
            quorum.fail();
            return;
        }
        raft.setTerm(response.term()); // only a newer one counts
        if (raft.getTerm() != term) { // a poll may have raised it, too
            decided(false);
        } else if (response.voted() && response.term() == term) {
            quorum.succeed();
        } else {
            quorum.fail();
        }
    }

    private void decided(boolean isElected) {
        raft.transition(isElected ? RaftServer.Role.LEADER : RaftServer.Role.FOLLOWER);
    }
}
