package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a follower misses its leader, and finds one again. */
final class LeaderDisconnectDetectorTest {

    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(100);
    private static final Duration HEARTBEAT = Duration.ofMillis(10);

    @TempDir
    private Path directory;

    private final AtomicInteger found = new AtomicInteger();
    private GuardedEngine follower;

    @BeforeEach
    void start() {
        follower = new GuardedEngine(directory);
        follower.context.addLeaderElectionListener(leader -> found.incrementAndGet());
        follower.context.setElectionTimeout(ELECTION_TIMEOUT);
        follower.context.setHeartbeatInterval(HEARTBEAT);
    }

    @AfterEach
    void close() {
        follower.close();
    }

    /** Proves that no timer from before a poll goes on and makes it lose the leader that it hears. */
    @Test
    void shouldStayWithALeaderThatItHearsAfterAPoll() {
        LeaderDisconnectDetector leaderDisconnectDetector = new LeaderDisconnectDetector(
                follower.context,
                follower.raftGuards.stickiness(),
                leader -> {},
                follower.nanos::get,
                new SplittableRandom(1));
        // on the thread of the timers: a busy machine holds up both, so no heartbeat is missed
        follower.context.getThreadContext().schedule(Duration.ZERO, HEARTBEAT, this::hearLeader);
        await().until(() -> found.get() == 1);

        follower.run(() -> leaderDisconnectDetector.onConnectionLost(GuardedEngine.B));
        await().until(() -> found.get() == 2);

        await().during(ELECTION_TIMEOUT.multipliedBy(5)).until(() -> found.get() == 2);
    }

    /** Proves that a leader that dies while a follower replays its log is followed by another. */
    @Test
    void shouldMissItsLeaderWhileItReplays() {
        follower.context.setFirstCommitIndex(1);

        follower.run(this::hearLeader);

        await().until(() -> follower.context.getLeader() == null);
        assertThat(follower.context.isReady()).isFalse();
    }

    private void hearLeader() {
        follower.context.getRaftRole().onAppend(GuardedEngine.append(GuardedEngine.B, 1, 0, 0, 0));
    }
}
