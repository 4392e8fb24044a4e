package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.history.History;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a thread that works when it is told to. */
@Tag("slow")
final class RecentChangesTest {

    private static final State STATE = CommitHistory.founded().state();

    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final AtomicLong nanoTime = new AtomicLong();

    private RecentChanges of(HistoryOptions options) {
        History history = History.inMemory(PeerId.of("a"), options, STATE, (task, delay) -> {});
        return new RecentChanges(history, thread::add, nanoTime::get);
    }

    @Test
    void shouldNotWaitForADiskThatDoesNotAnswer() {
        RecentChanges changes = of(HistoryOptions.DEFAULT);

        changes.at(STATE);
        changes.at(STATE);

        assertThat(changes.at(STATE).note()).isEqualTo("The history is still being read");
        assertThat(thread).as("readings").hasSize(1);
    }

    @Test
    void shouldReadOnceForManyReaders() {
        RecentChanges changes = of(HistoryOptions.DEFAULT);
        changes.at(STATE);
        thread.remove().run();

        assertThat(changes.at(STATE).note()).isNull();
        assertThat(thread).isEmpty();

        nanoTime.addAndGet(RecentChanges.KEPT_NANOS);
        changes.at(STATE);
        assertThat(thread).as("readings after a while").hasSize(1);
    }

    @Test
    void shouldSayThatANodeKeepsNoHistory() {
        RecentChanges changes = of(HistoryOptions.DEFAULT.off());
        changes.at(STATE);
        thread.remove().run();

        assertThat(changes.at(STATE).note()).contains("keeps no history");
    }
}
