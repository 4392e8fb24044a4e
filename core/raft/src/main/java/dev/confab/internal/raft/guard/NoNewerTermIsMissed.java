package dev.confab.internal.raft.guard;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import java.util.concurrent.CompletableFuture;

/**
 * Makes a leader ask for the term of a voter that refuses its Configure or Install, and step down if it is newer. Those answers carry no
 * term, and the engine repeats the request instead of sending an append ({@code LeaderAppender:184-203}), so that voter would stay out
 * until the next election. It asks with a poll, which voters of every release answer with their term, whatever log position it names.
 * Confined to the engine's thread.
 */
record NoNewerTermIsMissed(RaftContext context, EngineState engine) implements RaftGuard {

    @Override
    public void said(MemberId to, RaftRequest request, CompletableFuture<RaftResponse> answer) {
        if (request instanceof ConfigureRequest || request instanceof InstallRequest) {
            answer.thenAcceptAsync(response -> askIfRefused(to, response), context.getThreadContext());
        }
    }

    private void askIfRefused(MemberId voter, RaftResponse response) {
        if (response.status() != RaftResponse.Status.OK && isLeaderOf(voter)) {
            context.getProtocol()
                    .poll(
                            voter,
                            new PollRequest(
                                    engine.term(), context.localMemberId().id(), 0, 0))
                    .thenAcceptAsync(polled -> stepDownIfNewer(voter, polled.term()), context.getThreadContext());
        }
    }

    private void stepDownIfNewer(MemberId voter, long term) {
        if (term > engine.term() && isLeaderOf(voter)) {
            engine.stepDown(term);
        }
    }

    private boolean isLeaderOf(MemberId voter) {
        return engine.role() == RaftServer.Role.LEADER && engine.isMember(voter);
    }
}
