package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.raft.storage.RaftSerializers;
import io.atomix.protocols.raft.RaftServer.Role;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.VoteResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A candidate of term 1 on the real engine, whose election timeout has passed once without an answer from the two other voters. */
final class CandidateTest {

    // its requests, in the order in which they leave
    private static final int VOTE = 0;
    private static final int OTHER_VOTE = 1;
    private static final int POLL = 2;
    private static final int REQUESTS = 4;

    private final List<CompletableFuture<byte[]>> replies = new CopyOnWriteArrayList<>();
    private GuardedEngine engine;

    @BeforeEach
    void standAndTimeOut(@TempDir Path directory) {
        engine = GuardedEngine.answeredBy(replies, directory);
        engine.run(() -> {
            engine.context.setElectionTimeout(Duration.ofMillis(1));
            engine.context.transition(Role.CANDIDATE);
            engine.context.setElectionTimeout(GuardedEngine.ELECTION_TIMEOUT);
        });
        await().until(() -> engine.get(replies::size) == REQUESTS);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void shouldWinByAVoteThatComesAfterTheTimeout() {
        answer(VOTE, vote(1, true));
        answer(POLL, pollAccepted());

        assertIs(Role.LEADER, 1);
    }

    @Test
    void shouldBeginAnotherTermOnlyIfAMajorityAcceptsItsPoll() {
        answer(VOTE, vote(1, false));
        assertIs(Role.CANDIDATE, 1);

        answer(POLL, pollAccepted());
        assertIs(Role.CANDIDATE, 2);
    }

    @Test
    void shouldNotCountAVoteForItsEarlierCandidacy() {
        answer(POLL, pollAccepted());

        answer(OTHER_VOTE, vote(1, true));

        assertIs(Role.CANDIDATE, 2);
    }

    @Test
    void shouldNotLeadATermThatItOnlyHeardOf() {
        engine.hear(GuardedEngine.B, new PollRequest(5, GuardedEngine.B.id(), 0, 0));

        answer(VOTE, vote(1, true));

        assertIs(Role.FOLLOWER, 5);
    }

    @Test
    void shouldStepDownForANewerTerm() {
        answer(VOTE, vote(5, false));

        assertIs(Role.FOLLOWER, 5);
    }

    @Test
    void shouldStepDownIfAMajorityRefusesOrFails() {
        answer(VOTE, vote(1, false));
        replies.get(OTHER_VOTE).completeExceptionally(new IOException("connection refused"));

        assertIs(Role.FOLLOWER, 1);
    }

    @Test
    void shouldFollowTheWinnerOfItsTerm() {
        engine.hear(GuardedEngine.B, GuardedEngine.append(GuardedEngine.B, 1, 0, 0, 0));

        answer(POLL, pollAccepted());

        assertIs(Role.FOLLOWER, 1);
    }

    private void assertIs(Role role, long term) {
        assertThat(engine.get(engine.context::getRole)).isEqualTo(role);
        assertThat(engine.get(engine.context::getTerm)).isEqualTo(term);
    }

    private void answer(int request, RaftResponse response) {
        replies.get(request).complete(RaftSerializers.PROTOCOL.encode(response));
    }

    private static VoteResponse vote(long term, boolean isGranted) {
        return new VoteResponse(RaftResponse.Status.OK, null, term, isGranted);
    }

    private static PollResponse pollAccepted() {
        return new PollResponse(RaftResponse.Status.OK, null, 1, true);
    }
}
