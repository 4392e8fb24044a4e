package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The node loop shares no lock with requests that read. If it did, it could wait for seconds behind a virtual thread that is next for
 * the lock but has no carrier.
 */
final class LoopLocksTest {

    private static final Layers SHOP = new Layers(List.of(), List.of("prod/shop", "prod"));
    private static final ValueType<Integer> INT = ValueType.of(Integer.class);

    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicLong now = new AtomicLong();
    private final SettingHub hub =
            new SettingHub("n", views, revision -> Optional.empty(), tasks::add, tasks::add, now::get);

    record Pool(int size) {}

    @BeforeEach
    void observe() {
        replica.observe(views);
    }

    @Test
    void shouldApplyACommitWhileRequestsHoldTheirLocks() throws Exception {
        Setting<Integer> size = hub.setting(SHOP, "pool.size", INT, 0);

        runWhileHolding(locksOfRequests(), () -> commit("pool.size", "2"));

        assertThat(size.get()).isEqualTo(2);
    }

    @Test
    void shouldLeaveASettingToAWorkerIfItReadsOtherKeysNow() throws Exception {
        commit("base", "3");
        commit("pool.size", "${base}");
        Setting<Integer> size = hub.setting(SHOP, "pool.size", INT, 0);

        runWhileHolding(locksOfRequests(), () -> commit("pool.size", "2"));
        tasks.forEach(Runnable::run);

        assertThat(size.get()).isEqualTo(2);
    }

    @Test
    void shouldForgetASettingWhileRequestsHoldTheirLocks() throws Exception {
        Setting<Integer> size = hub.setting(SHOP, "pool.size", INT, 0);
        SettingAccess.SETTING.get().updater(size).handle().enqueue(); // as the garbage collector does
        now.addAndGet(Duration.ofSeconds(1).toNanos());

        runWhileHolding(locksOfRequests(), hub::onTick);
        tasks.forEach(Runnable::run);

        assertThat(hub.kept().size()).isZero();
    }

    @Test
    void shouldMakeAndCloseSettingsWhileTheLoopHoldsTheBarrier() {
        commit("pool.size", "2");

        runWhileHolding(List.of(hub.barrier()), () -> {
            try (Setting<Pool> pool = hub.bind(SHOP, "pool", Binder.of(new Pool(0)))) {
                pool.onChange((before, after) -> {}).close();
                assertThat(pool.get()).isEqualTo(new Pool(2));
            }
        });
    }

    private List<Object> locksOfRequests() throws ReflectiveOperationException {
        Field lock = LayeredViews.class.getDeclaredField("lock");
        lock.setAccessible(true);
        return List.of(lock.get(views), hub.kept(), hub.bindingIndex(), hub.refused(), hub.listeners());
    }

    private void commit(String key, String value) {
        replica.offer(history.update(new Operation.Put("prod", key, value)));
        hub.hasTold(replica.state().revision());
    }

    private static void runWhileHolding(List<Object> locks, Runnable action) {
        if (locks.isEmpty()) {
            assertThat(CompletableFuture.runAsync(action, task -> new Thread(task).start()))
                    .succeedsWithin(Duration.ofSeconds(10));
        } else {
            synchronized (locks.get(0)) {
                runWhileHolding(locks.subList(1, locks.size()), action);
            }
        }
    }
}
