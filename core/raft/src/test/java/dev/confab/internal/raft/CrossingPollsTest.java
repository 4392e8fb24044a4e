package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.raft.storage.RaftSerializers;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer.Role;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.roles.FollowerRole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower with two entries on the real engine, whose leader is gone. One other voter comes before it by name, and one after it. */
final class CrossingPollsTest {

    private static final MemberId EARLIER = MemberId.from("0");
    private static final MemberId LATER = GuardedEngine.B;
    private static final long ENTRIES = 2;

    private final List<CompletableFuture<byte[]>> replies = new CopyOnWriteArrayList<>();
    private GuardedEngine engine;
    private int otherVoters;

    @BeforeEach
    void loseTheLeader(@TempDir Path directory) {
        loseTheLeaderAmong(List.of(EARLIER, GuardedEngine.SELF, LATER), directory);
    }

    private void loseTheLeaderAmong(List<MemberId> voters, Path directory) {
        otherVoters = voters.size() - 1;
        engine = GuardedEngine.answeredBy(replies, directory, voters);
        engine.hear(LATER, GuardedEngine.append(LATER, 1, 0, 0, 0, 1, 1));
        engine.nanos.addAndGet(GuardedEngine.ELECTION_TIMEOUT.toNanos());
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void shouldYieldToAnEarlierNameWithTheSameLog() {
        int own = poll();
        assertThat(acceptsPoll(EARLIER, ENTRIES)).isTrue();

        assertThat(roleAfterWinning(own)).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldNotYieldToALaterNameWithTheSameLog() {
        int own = poll();
        assertThat(acceptsPoll(LATER, ENTRIES)).isTrue();

        assertThat(roleAfterWinning(own)).isEqualTo(Role.CANDIDATE);
    }

    /** That voter refuses this one's poll, but among five a majority can still accept both. */
    @Test
    void shouldYieldToALongerLog() {
        int own = poll();
        assertThat(acceptsPoll(LATER, ENTRIES + 1)).isTrue();

        assertThat(roleAfterWinning(own)).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldNotYieldToAPollThatItRefused() {
        int own = poll();
        assertThat(acceptsPoll(EARLIER, ENTRIES - 1)).isFalse();

        assertThat(roleAfterWinning(own)).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldGiveUpAllOverlappingPollsButNoLaterOne() {
        int first = poll();
        int second = poll();
        acceptsPoll(EARLIER, ENTRIES);
        int third = poll();

        assertThat(roleAfterWinning(first)).isEqualTo(Role.FOLLOWER);
        assertThat(roleAfterWinning(second)).isEqualTo(Role.FOLLOWER);
        assertThat(roleAfterWinning(third)).isEqualTo(Role.CANDIDATE);
    }

    /** A voter that gets no answers polls for ever. */
    @Test
    void shouldYieldOnceInATermOverALinkThatWorksOneWay() {
        for (long term = 1; term <= 3; term++) {
            for (Role expected : List.of(Role.FOLLOWER, Role.CANDIDATE)) {
                engine.run(() -> engine.context.transition(Role.FOLLOWER));
                acceptsPoll(EARLIER, ENTRIES); // with no poll to give up
                int own = poll();
                acceptsPoll(EARLIER, ENTRIES);

                assertThat(roleAfterWinning(own)).isEqualTo(expected);
            }
        }
    }

    @Test
    void shouldPollAgainIfTheOtherVoterDies() {
        poll();
        int next = replies.size();
        engine.run(() -> engine.context.setElectionTimeout(Duration.ofMillis(10)));

        acceptsPoll(EARLIER, ENTRIES);

        await().until(() -> replies.size() > next);
        assertThat(roleAfterWinning(next)).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldNotSpendItsYieldOnAPollThatEndedInATie(@TempDir Path directory) {
        engine.close();
        loseTheLeaderAmong(List.of(GuardedEngine.SELF, LATER), directory);
        answer(poll(), new PollResponse(RaftResponse.Status.OK, null, term(), false));
        acceptsPoll(LATER, ENTRIES + 1); // with no poll to give up

        int own = poll();
        acceptsPoll(LATER, ENTRIES + 1);

        assertThat(roleAfterWinning(own)).isEqualTo(Role.FOLLOWER);
    }

    /** Returns the number of its first request. */
    private int poll() {
        int first = engine.get(replies::size);
        engine.run(() -> ((FollowerRole) engine.context.getRaftRole()).poll());
        await().until(() -> engine.get(replies::size) == first + otherVoters);
        return first;
    }

    private boolean acceptsPoll(MemberId from, long lastIndex) {
        return ((PollResponse) engine.hear(from, new PollRequest(term(), from.id(), lastIndex, 1))).accepted();
    }

    private Role roleAfterWinning(int request) {
        answer(request, new PollResponse(RaftResponse.Status.OK, null, term(), true));
        return engine.get(engine.context::getRole);
    }

    private void answer(int request, PollResponse response) {
        replies.get(request).complete(RaftSerializers.PROTOCOL.encode(response));
    }

    private long term() {
        return engine.get(engine.context::getTerm);
    }
}
