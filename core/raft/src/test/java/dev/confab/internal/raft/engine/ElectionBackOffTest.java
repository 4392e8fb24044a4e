package dev.confab.internal.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.raft.GuardedEngine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long the real engine waits for a leader, in multiples of its election timeout. */
final class ElectionBackOffTest {

    private GuardedEngine engine;

    @BeforeEach
    void start(@TempDir Path directory) {
        engine = new GuardedEngine(directory);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void shouldDoubleForEachFailedElectionUpToALimit() {
        assertThat(LongStream.of(1, 1, 2, 9, 10, 11).map(this::timeoutsInTerm)).containsExactly(1L, 1L, 2L, 4L, 8L, 8L);
    }

    @Test
    void shouldResetAfterACommit() {
        timeoutsInTerm(1);
        engine.hear(GuardedEngine.B, GuardedEngine.append(GuardedEngine.B, 2, 0, 0, 0, 2));
        assertThat(timeoutsInTerm(2)).as("a leader that has committed nothing").isEqualTo(2);

        engine.hear(GuardedEngine.B, GuardedEngine.append(GuardedEngine.B, 2, 1, 2, 1));

        assertThat(timeoutsInTerm(2)).isOne();
        assertThat(timeoutsInTerm(3)).isOne();
    }

    @Test
    void shouldDelayAFollowersPoll() {
        Duration timeout = Duration.ofMillis(50);
        LongStream.rangeClosed(1, 4).forEach(this::timeoutsInTerm);
        engine.run(() -> engine.context.setElectionTimeout(timeout));
        long startNanos = System.nanoTime();

        engine.hear(GuardedEngine.B, GuardedEngine.append(GuardedEngine.B, 4, 0, 0, 0));
        await().until(() -> engine.context.getLeader() == null);

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(timeout.multipliedBy(8));
    }

    private long timeoutsInTerm(long term) {
        engine.run(() -> engine.context.setTerm(term));
        return engine.get(engine.context::electionTimeoutWithBackOff).dividedBy(GuardedEngine.ELECTION_TIMEOUT);
    }
}
