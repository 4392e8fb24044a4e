package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryRange;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of the index that an {@code Error} cuts short costs no commit. */
final class HistoryReopeningTest {

    private static final String BUSY = CommitHistory.SHOP;
    private static final HistoryOptions FULL = HistoryOptions.DEFAULT.commits(3).bytes(1 << 16);

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEqualAnUndisturbedFullHistoryAfterEachStepWasCutShort(boolean isOnDisk) {
        CommitHistory cluster = CommitHistory.founded();
        LockedHistoryState calm = new LockedHistoryState(new HistoryState(Shop.NODE, FULL, State.EMPTY, isOnDisk));
        LockedHistoryState torn = new LockedHistoryState(new HistoryState(Shop.NODE, FULL, State.EMPTY, isOnDisk));
        HistorySegments files = isOnDisk ? new HistorySegments(Shop.NODE, home, FULL.bytesMax()) : null;
        HistoryStore store = new HistoryStore(Shop.NODE, FULL, torn, files);
        store.flush();

        for (int revision = 1; revision < 60; revision++) {
            ReplicaStep step =
                    new ReplicaStep(cluster.stateAt(revision - 1), cluster.commit(revision), cluster.state());
            calm.add(step);
            cutShort(torn, step);
            assertThat(torn.look(HistoryReopeningTest::content)).isEqualTo(calm.look(HistoryReopeningTest::content));
            if (revision % 7 == 0) {
                store.flush();
            }
            cluster.update(new Operation.Put(revision % 5 == 0 ? "quiet" : BUSY, "key", revision + "x".repeat(2_000)));
        }
        assertThat(torn.<Long>look(state -> state.index().base())).isGreaterThan(1);
    }

    @Test
    void shouldKeepItsCommitsIfOnlySchedulingWasCutShort() {
        AtomicInteger scheduled = new AtomicInteger();
        CommitHistory cluster = CommitHistory.founded().grow(1);
        History history = History.inMemory(Shop.NODE, FULL, cluster.stateAt(1), (task, delay) -> {
            if (scheduled.incrementAndGet() == 1) {
                throw new OutOfMemoryError();
            }
        });

        assertThatThrownBy(() -> history.onApplied(cluster.stateAt(1), cluster.commit(2), cluster.state()))
                .isInstanceOf(OutOfMemoryError.class);
        history.onJumped(cluster.stateAt(1), cluster.state());

        assertThat(scheduled).hasValue(2);
        assertThat(history.revisions(BUSY, null, HistoryRange.last(9))).containsExactly(2L);
    }

    @Test
    void shouldGoOnAfterAChangeThatAlwaysFails() {
        CommitHistory cluster = CommitHistory.founded().grow(3);
        var locked = new LockedHistoryState(new HistoryState(Shop.NODE, FULL, cluster.stateAt(1), false));
        assertThatThrownBy(() -> locked.change(state -> {
                    throw new AssertionError("in commit 2");
                }))
                .hasMessage("in commit 2");
        assertThatThrownBy(locked::takeIn).hasMessage("in commit 2");

        locked.add(new ReplicaStep(cluster.stateAt(2), cluster.commit(3), cluster.stateAt(3)));
        locked.add(new ReplicaStep(cluster.stateAt(3), cluster.commit(4), cluster.stateAt(4)));

        assertThat(locked.<List<Long>>look(state -> state.newestFirst(null, null, HistoryRange.last(9))))
                .containsExactly(4L);
    }

    /** Leaves the commit in the index of a namespace, and nowhere else. */
    private static void cutShort(LockedHistoryState locked, ReplicaStep step) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        assertThatThrownBy(() -> locked.change(state -> {
                    if (isFirst.getAndSet(false)) {
                        state.index()
                                .namespaces()
                                .forEach(each -> each.add(step.after().revision(), List.of()));
                        throw new OutOfMemoryError();
                    }
                    state.take(step);
                }))
                .isInstanceOf(OutOfMemoryError.class);
    }

    private static List<Object> content(HistoryState state) {
        List<Object> content =
                new ArrayList<>(List.of(state.index().base(), state.index().weight()));
        for (String namespace : List.of(BUSY, "quiet")) {
            content.add(state.index().oldestReadable(namespace));
            content.add(state.newestFirst(namespace, "key", HistoryRange.last(100)));
        }
        return content;
    }
}
