package dev.confab.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.watch.ListenerRegistry;
import dev.confab.internal.watch.WatchHub;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.testing.CommitHistory;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Listeners, settings and futures during a shortage, in virtual time. This test's thread is the node loop. */
final class RetryTest {

    private static final String SHOP = "prod/shop";

    private final AtomicLong now = new AtomicLong();
    private final List<Alarm> alarms = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Supervisor supervisor = new Supervisor("n", now::get);
    private final CallbackThreads threads = new CallbackThreads(
            "n", (delay, task) -> alarms.add(allocate(new Alarm(now.get() + delay, task))), now::get, supervisor);
    private final Executor executor = threads.retrying(task -> tasks.add(allocate(task)));
    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final SettingHub settings =
            new SettingHub("n", views, revision -> Optional.empty(), executor, executor, now::get);
    private final WatchHub watches =
            WatchHub.over(replica, replica, executor, settings.barrier()::whenShown, now::get, 10);
    private final List<String> heard = new ArrayList<>();
    private volatile boolean isHeapFull;
    private boolean isFailing = true;
    private int failures;

    private record Alarm(long atNanos, Runnable task) {}

    @BeforeEach
    void observe() {
        replica.observe(views);
    }

    @Test
    void shouldRetryARejectingExecutorWithBackOffAndSaySoMeanwhile() {
        watches.listen(SHOP, Watch.key("a").on(this::fullPool), this::hear);
        setting(ValueType.of(String.class)).onChange((before, after) -> heard.add(after), this::fullPool);
        put("1");
        pass(60);
        assertThat(threads.problem().orElseThrow()).contains("has not got the last change", "the pool is full");
        assertThat(failures).isBetween(20, 40);

        isFailing = false;
        pass(6);

        assertThat(heard).containsExactly("1", "1");
        assertThat(threads.problem()).isEmpty();
    }

    @Test
    void shouldNotHoldErrorsOfTheApplicationAgainstTheNode() {
        for (Error error : List.of(new OutOfMemoryError(), new NoClassDefFoundError("Could not initialize class A"))) {
            watches.listen(SHOP, Watch.key("a"), event -> {
                failures++;
                throw error;
            });
            setting(ValueType.of(String.class)).onChange((before, after) -> {
                throw error;
            });
        }

        put("1");
        pass(60);

        assertThat(failures).isGreaterThan(2);
        assertThat(supervisor.errorSince(0)).isEmpty();
        assertThat(threads.problem()).isEmpty();
    }

    @Test
    void shouldEndRetriesWithTheExecutorOrTheSubscription() {
        ExecutorService ended = Executors.newSingleThreadExecutor();
        ended.shutdown();
        watches.listen(SHOP, Watch.key("a").on(ended), this::hear);
        Subscription subscription = watches.listen(SHOP, Watch.key("a").on(this::fullPool), this::hear);
        put("1");
        pass(1);
        assertThat(threads.problem()).isPresent();

        subscription.close();
        pass(10);

        assertThat(threads.problem()).isEmpty();
        assertThat(alarms).isEmpty();
    }

    @Test
    void shouldReachAllKindsOfCallbacksThoughEvenTheAlarmFailed() {
        ListenerRegistry<String> registry = new ListenerRegistry<>("n", "peers", executor);
        registry.add(heard::add);
        watches.listen(SHOP, Watch.key("a"), this::hear);
        setting(ValueType.of("own", text -> "decoded " + text)).onChange((before, after) -> heard.add(after));
        CompletableFuture<String> work = new CompletableFuture<>();
        var unused = ResultFuture.of(work, executor).thenAccept(heard::add);
        pass(1);

        isHeapFull = true;
        put("1");
        registry.tell("peer");
        work.complete("result");
        pass(60);
        isHeapFull = false;
        pass(10);

        assertThat(heard).containsExactlyInAnyOrder("1", "decoded 1", "peer", "result");
        assertThat(threads.problem()).isEmpty();
        assertThat(supervisor.isWell()).isTrue();
    }

    @Test
    void shouldRetryDecodersFunctionsAndListenersThatRanOutOfMemory() {
        Setting<String> decoded = setting(ValueType.of("own", this::hungry));
        Setting<String> mapped = setting(ValueType.of(String.class)).map(this::hungry);
        setting(ValueType.of(String.class)).onChange((before, after) -> heard.add(hungry(after)));
        watches.listen(SHOP, Watch.key("a"), event -> heard.add(hungry("big")));
        put("big");
        pass(15);
        assertThat(settings.hasTold(replica.state().revision())).isFalse();
        assertThat(watches.hasTold(replica.state().revision())).isFalse();

        isFailing = false;
        pass(6);

        assertThat(decoded.get()).isEqualTo("big");
        assertThat(mapped.get()).isEqualTo("big");
        assertThat(heard).containsExactly("big", "big");
        assertThat(settings.rejections()).isZero();
    }

    @Test
    void shouldRejectAValueThatAlwaysRunsOutOfMemory() {
        Setting<String> decoded = setting(ValueType.of("own", this::hungry));

        put("big");
        pass(60);

        assertThat(failures).isEqualTo(1 + Retry.SHORTAGES_MAX);
        assertThat(settings.rejected()).extracting(Rejection::key).containsExactly("a");
        assertThat(decoded.get()).isEqualTo("none");
        assertThat(threads.problem()).isEmpty();
    }

    @Test
    void shouldRepeatNoChangeWhenAJumpCoversStepsThatWerePosted() {
        State before = replica.state();
        watches.listen(SHOP, Watch.key("a"), this::hear);
        put("1");
        pass(1);
        watches.listen(SHOP, Watch.key("a"), this::hear);
        history.update(new Operation.Put(SHOP, "other", "x"));

        watches.onJumped(before, history.state());
        pass(1);

        assertThat(heard).containsExactly("1");
    }

    @Test
    void shouldReplaceAWorkerThatAnErrorEndedWhileTheAlarmFailed() {
        CallbackQueue queue = threads.queue("futures", "what depends on a future", 1);
        CompletableFuture<Void> offered = new CompletableFuture<>();
        CompletableFuture<Void> second = new CompletableFuture<>();
        isHeapFull = true;
        queue.offer(() -> {
            offered.join();
            throw new OutOfMemoryError("Java heap space");
        });
        queue.offer(() -> second.complete(null));

        isHeapFull = false;
        offered.complete(null);

        await().pollInSameThread().until(() -> {
            pass(1);
            return second.isDone();
        });
        assertThat(threads.end(now.get() + 1)).isTrue();
    }

    @Test
    void shouldSetAnotherAlarmIfOneIsLate() {
        threads.lookAt(1);
        now.addAndGet(2_000_000_000L);

        threads.lookAt(now.get());

        assertThat(alarms).hasSize(2);
    }

    private <T> T allocate(T object) {
        if (isHeapFull) {
            throw new OutOfMemoryError("Java heap space");
        }
        return object;
    }

    private String hungry(String text) {
        if (isFailing && text.equals("big")) {
            failures++;
            throw new OutOfMemoryError("Java heap space");
        }
        return text;
    }

    private void fullPool(Runnable task) {
        if (isFailing) {
            failures++;
            throw new RejectedExecutionException("the pool is full");
        }
        task.run();
    }

    private void hear(WatchEvent event) {
        event.changes().forEach(change -> heard.add(change.newValue().orElseThrow()));
    }

    private Setting<String> setting(ValueType<String> type) {
        return settings.setting(Layers.of(SHOP), "a", type, "none");
    }

    private void put(String value) {
        replica.offer(history.update(new Operation.Put(SHOP, "a", value)));
    }

    private void pass(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            now.addAndGet(100_000_000L);
            supervisor.repair();
            for (Alarm alarm : List.copyOf(alarms)) {
                if (alarm.atNanos() <= now.get() && alarms.remove(alarm)) {
                    alarm.task().run();
                }
            }
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }
    }
}
