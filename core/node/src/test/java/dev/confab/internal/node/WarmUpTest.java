package dev.confab.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.model.Outcome;
import dev.confab.runtime.Connection;
import dev.confab.testing.LogCapture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class WarmUpTest {

    private final AtomicBoolean isDue = new AtomicBoolean(true);
    private final List<Runnable> started = new ArrayList<>();

    @Test
    void shouldNotBeginBeforeTheNodeHasStarted() {
        step(false, Connection.JOINING);
        step(true, Connection.DEGRADED);

        assertThat(started).isEmpty();
    }

    @Test
    void shouldNotWaitForALiveViewOnANodeThatStartedEmpty() {
        step(false, Connection.DEGRADED);

        assertThat(started).hasSize(1);
    }

    @Test
    void shouldBeginOnceForAllNodes() {
        step(true, Connection.READY);
        step(true, Connection.READY);

        assertThat(started).hasSize(1);
    }

    @Test
    void shouldKeepOnlyTheNodeThatBeganItFromClosing() {
        WarmUp first = step(true, Connection.READY);
        WarmUp second = step(true, Connection.READY);
        assertThat(first.whenOver()).isNotDone();
        assertThat(second.whenOver()).isDone();

        started.get(0).run();

        assertThat(first.whenOver()).isCompleted();
    }

    /** A warm-up that fails only logs at debug level, so nothing else would notice. */
    @Test
    void shouldCommitToTheScratchStoreWithoutLogLinesOrLastingThreads() {
        try (LogCapture log = new LogCapture()) {
            try (ScratchStore store = new ScratchStore()) {
                store.found();

                assertThat(store.put("key", "value")).isInstanceOf(Outcome.Committed.class);
            }
            assertThat(log.lines()).noneMatch(line -> line.contains("warm-up"));
        }
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("confab-warm-up")));
    }

    private WarmUp step(boolean hasCopy, Connection connection) {
        WarmUp warmUp = new WarmUp(isDue, hasCopy, () -> connection, started::add);
        warmUp.onTick();
        return warmUp;
    }
}
