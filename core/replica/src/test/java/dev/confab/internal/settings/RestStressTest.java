package dev.confab.internal.settings;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Operation;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.testing.CommitHistory;
import dev.confab.watch.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Settings that rest and are read at any moment show each commit, and never go back. This test's thread is the node loop. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
final class RestStressTest {

    private static final int COMMITS_MIN = 50;
    private static final Duration DURATION = Duration.ofSeconds(1);

    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final ExecutorService workers = Executors.newFixedThreadPool(2);
    private final ExecutorService listeners = Executors.newFixedThreadPool(2);
    private final SettingHub hub =
            new SettingHub("n", views, revision -> Optional.empty(), workers, listeners, System::nanoTime);
    private final Setting<Integer> number = hub.setting(Layers.of("shop"), "number", ValueType.of(Integer.class), 0);
    private final OutcomeTable seen = new OutcomeTable("fresh");
    private final long endNanos = System.nanoTime() + DURATION.toNanos();
    private volatile int written;
    private volatile boolean hasRested;
    private volatile boolean isOver;

    @AfterEach
    void end() {
        isOver = true;
        workers.shutdownNow();
        listeners.shutdownNow();
    }

    @Test
    void shouldShowEachCommitThoughTheyRestAndWakeAllTheTime() throws Exception {
        Setting<Integer> derived = number.map(value -> value);
        int[] last = {0};
        seen.observer(() -> !isOver, () -> {
            int before = last[0];
            last[0] = derived.get();
            return last[0] < before ? "back" : read(derived);
        });

        writeWhileClosing(List.of(number, derived));
    }

    /** Other threads run in the middle of making a value, also on a machine without a core to spare. */
    @Test
    void shouldShowEachCommitThatCameWhileADecoderRan() throws Exception {
        ValueType<Integer> yielding = ValueType.of("yielding", text -> afterYield(Integer.parseInt(text)));
        Setting<Integer> decoded = hub.setting(Layers.of("shop"), "number", yielding, 0);
        for (int i = 0; i < 2; i++) {
            seen.observer(() -> !isOver, () -> read(decoded));
        }

        writeWhileClosing(List.of(decoded, number));
    }

    @Test
    void shouldShowEachCommitWhileListenersComeAndGo() throws Exception {
        seen.observer(() -> !isOver, () -> {
            Subscription subscription = number.onChange((before, now) -> {});
            String outcome = read(number);
            subscription.close();
            return outcome;
        });

        writeWhileClosing(List.of(number));
    }

    @Test
    void shouldShowACommitThatCameWhileASettingWasDerived() throws Exception {
        seen.observer(() -> !isOver, () -> {
            try (Setting<Integer> derived = number.map(RestStressTest::afterYield)) {
                return read(derived);
            }
        });

        number.close();
        hasRested = isResting();
        writeWhileClosing(List.of(number));
    }

    @Test
    void shouldShowEachCommitToAnInterruptedThread() throws Exception {
        seen.observer(() -> !isOver, () -> {
            Thread.currentThread().interrupt();
            String outcome = read(number);
            return Thread.interrupted() ? outcome : "interrupt lost";
        });

        writeWhileClosing(List.of(number));
    }

    private void writeWhileClosing(List<Setting<Integer>> settings) throws InterruptedException {
        replica.observe(views);
        seen.actor(() -> {
            while (!isOver) {
                settings.forEach(Setting::close);
                hasRested = hasRested || isResting();
                Thread.yield();
            }
        });
        seen.actor(() -> {
            try {
                for (int i = 1; !isOver; i++) {
                    replica.offer(history.update(new Operation.Put("shop", "number", "" + i)));
                    hub.barrier().whenShown(replica.state().revision()).join();
                    written = i;
                    if (i % 2 == 0) { // otherwise this thread would always be the one to wake them
                        settings.forEach(setting -> seen.count(read(setting)));
                    }
                    Thread.yield();
                    if (hasRested && i >= COMMITS_MIN && System.nanoTime() - endNanos > 0) {
                        return;
                    }
                }
            } finally {
                isOver = true;
            }
        });
        seen.run();
        seen.requireAcceptable();
    }

    private boolean isResting() {
        return SettingAccess.SETTING.get().present(number) == null;
    }

    private String read(Setting<Integer> setting) {
        int acknowledged = written;
        return setting.get() >= acknowledged ? "fresh" : "stale";
    }

    private static int afterYield(int value) {
        Thread.yield();
        return value;
    }
}
