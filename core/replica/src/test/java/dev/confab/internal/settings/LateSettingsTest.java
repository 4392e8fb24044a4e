package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.ApplyResult;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Operation;
import dev.confab.settings.Default;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.testing.CommitHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Code of the application that does not return is named, and nothing else is. This test's thread is the node loop. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class LateSettingsTest {

    private static final String NAMESPACE = "prod/shop";
    private static final Layers SHOP = Layers.of(NAMESPACE);

    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final LinkedBlockingDeque<Runnable> workers = new LinkedBlockingDeque<>();
    private final AtomicLong now = new AtomicLong(-7);
    private final AtomicLong nanosPerReading = new AtomicLong();
    private final SettingHub hub = new SettingHub(
            "n",
            views,
            revision -> replica.commit(revision).map(RecentCommit::commit),
            workers::add,
            Runnable::run,
            () -> now.getAndAdd(nanosPerReading.get()));
    private final List<Object> held = new ArrayList<>(); // or they would be forgotten
    private final List<Rejection> told = new ArrayList<>();
    private final CountDownLatch isHanging = new CountDownLatch(1);
    private final CountDownLatch end = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();

    @BeforeEach
    void observe() {
        replica.observe(views);
        hub.listenToRejections(told::add);
    }

    @AfterEach
    void end() throws InterruptedException {
        end.countDown();
        for (Thread thread : threads) {
            thread.join(10_000);
        }
    }

    @Test
    void shouldNameASettingWhoseDecoderDoesNotReturn() throws InterruptedException {
        // given
        Setting<String> setting = hub.setting(SHOP, "hanging", ValueType.of("own", this::hang), "none");
        put("hanging", "value");
        start(workers.poll());
        await(isHanging);
        // when
        look(Binding.PATIENCE);
        // then
        assertThat(hub.rejected()).isEmpty();
        // when
        look(Duration.ofSeconds(1));
        look(Duration.ofSeconds(1));
        // then
        Rejection late = hub.rejected().get(0);
        assertThat(late.key()).isEqualTo("hanging");
        assertThat(late.version()).isEqualTo(1);
        assertThat(late.author()).contains("ann");
        assertThat(late.setting()).isEqualTo("prod/shop hanging");
        assertThat(late.reason()).contains("has not returned for PT5S");
        assertThat(told).containsExactly(late);
        assertThat(hub.rejected(views.of(SHOP), "hanging")).containsExactly(late);
        assertThat(hub.rejected(views.of(SHOP), "other")).isEmpty();
        assertThat(setting.get()).isEqualTo("none");
        // when
        end.countDown();
        threads.get(0).join();
        // then
        assertThat(setting.get()).isEqualTo("value");
        look(Duration.ofSeconds(1));
        assertThat(hub.rejected()).isEmpty();
    }

    @Test
    void shouldNameASettingFromWhichAnotherFollowsByAFunctionThatDoesNotReturn() {
        // given
        Setting<String> text = hub.setting(SHOP, "text", ValueType.of(String.class), "none");
        held.add(text.map(value -> value.equals("none") ? value : hang(value)));
        put("text", "value");
        start(workers.poll());
        await(isHanging);
        // when
        look(Binding.PATIENCE.plusSeconds(1));
        // then
        assertThat(text.get()).isEqualTo("value");
        assertThat(told).extracting(Rejection::key).containsExactly("text");
    }

    record Limits(@Default("1") int most) {}

    /** Proves that what waits behind others that hang says so, later than these. */
    @Test
    void shouldSayThatNoThreadWasFreeToMakeIt() {
        // given
        held.add(hub.bind(SHOP, "limits", Binder.of(Limits.class)));
        put("limits.most", "2");
        // when
        look(Binding.PATIENCE.multipliedBy(2));
        assertThat(told).isEmpty();
        look(Duration.ofSeconds(1));
        // then
        assertThat(told).hasSize(1);
        assertThat(told.get(0).key()).isEqualTo("limits.*");
        assertThat(told.get(0).author()).isEqualTo(Optional.empty());
        assertThat(told.get(0).reason()).contains("no thread was free");
    }

    /** Proves that one that is busy all the time, because it changes all the time, is not taken for one that hangs. */
    @Test
    void shouldNotCallASettingLateThatIsMadeAgainAndAgain() {
        // given
        ValueType<String> busy = ValueType.of("busy", text -> {
            put("busy", text + "x");
            return text;
        });
        held.add(hub.setting(SHOP, "busy", busy, "none"));
        put("busy", "x");
        for (int i = 0; i < 10; i++) {
            // when
            workers.remove().run();
            // then
            look(Binding.PATIENCE);
            assertThat(told).isEmpty();
        }
    }

    /** Proves that a decoder that hangs costs one who binds the patience, and not all who bind after him. */
    @Test
    void shouldNotWaitAgainForWhatWasWaitedForInVain() {
        // given
        ValueType<String> hanging = ValueType.of("own", this::hang);
        put("hanging", "value");
        start(() -> hub.setting(SHOP, "hanging", hanging, "none"));
        await(isHanging);
        nanosPerReading.set(Binding.PATIENCE.minusMillis(50).toNanos()); // most of this wait is in virtual time
        assertThat(hub.setting(SHOP, "hanging", hanging, "none").get()).isEqualTo("none");
        nanosPerReading.set(0);
        // when
        CompletableFuture<Setting<String>> second =
                CompletableFuture.supplyAsync(() -> hub.setting(SHOP, "hanging", hanging, "none"));
        // then
        assertThat(second).succeedsWithin(Binding.PATIENCE.dividedBy(2));
    }

    private String hang(String text) {
        isHanging.countDown();
        await(end);
        return text;
    }

    /** Looks after that time. */
    private void look(Duration after) {
        now.addAndGet(after.toNanos());
        hub.onTick();
    }

    private void start(Runnable task) {
        Thread thread = new Thread(task);
        threads.add(thread);
        thread.start();
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void put(String key, String value) {
        assertThat(replica.offer(history.update(new Operation.Put(NAMESPACE, key, value))))
                .isEqualTo(ApplyResult.APPLIED);
    }
}
