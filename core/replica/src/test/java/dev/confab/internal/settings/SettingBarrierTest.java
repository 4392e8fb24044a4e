package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.confab.fixtures.SeededTest;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.watch.WatchHub;
import dev.confab.model.ClosedException;
import dev.confab.model.Outcome;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.testing.CommitHistory;
import dev.confab.watch.Delivery;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs in one thread and in virtual time. What happens while a decoder runs is done from within that decoder. */
final class SettingBarrierTest {

    private static final String SHOP = CommitHistory.SHOP;
    private static final Layers LAYERS = Layers.of(SHOP);

    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final List<Runnable> workers = new ArrayList<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private final List<Object> heard = new ArrayList<>();
    private final SettingHub hub;
    private final SettingBarrier barrier;
    private final WatchHub watches;
    private long nowNanos;
    private Runnable whileDecoding = () -> {};
    private Runnable beforeViews = () -> {};

    SettingBarrierTest() {
        hub = new SettingHub("n", views, revision -> Optional.empty(), workers::add, listeners::add, () -> nowNanos);
        barrier = hub.barrier();
        replica.observe(new ReplicaObserver() {
            @Override
            public void onApplied(State before, Commit commit, State after) {
                beforeViews.run();
            }

            @Override
            public void onJumped(State before, State after) {}
        });
        replica.observe(views);
        watches = WatchHub.over(replica, replica, listeners::add, barrier::whenShown, () -> nowNanos, 10);
    }

    @Test
    void shouldWaitForASettingThatAnEarlierRevisionChanged() {
        Setting<Long> size = made("size");
        long before = put("other");
        long changed = put("size");

        CompletableFuture<Void> shown = barrier.whenShown(put("other"));

        assertThat(shown).isNotDone();
        assertThat(barrier.whenShown(before)).isCompleted();
        runAll(workers);
        assertThat(shown).isCompleted();
        assertThat(size.get()).isEqualTo(changed);
    }

    @Test
    void shouldWaitForTheStepThatMapsShowAlready() {
        Setting<Long> size = made("size");
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        beforeViews = () -> asked.add(barrier.whenShown());

        long revision = put("size");

        assertThat(asked.get(0)).isNotDone();
        runAll(workers);
        assertThat(asked.get(0)).isCompleted();
        assertThat(size.get()).isEqualTo(revision);
    }

    @Test
    void shouldEndEachWaitWhileASettingKeepsChanging() {
        Setting<Long> size = made("size");
        size.onChange((before, now) -> heard.add(now));
        long first = put("size");
        CompletableFuture<Void> shown = barrier.whenShown(first);
        whileDecoding = () -> put("size");

        for (int run = 0; run < 6; run++) {
            workers.remove(0).run();
            runAll(listeners);
            assertThat(shown).isCompleted();
        }

        assertThat(heard).startsWith(first).hasSizeGreaterThan(1);
        assertThat(hub.hasTold(first)).isTrue();
        assertThat(hub.hasTold(replica.state().revision())).isFalse();
    }

    @Test
    void shouldWaitForListenersAfterARestoreToALowerRevision() {
        hub.setting(LAYERS, "plain", ValueType.of(Long.class), 0L).onChange((before, now) -> heard.add(now));
        watches.listen(SHOP, Watch.key("plain"), event -> heard.add(event.revision()));
        IntStream.range(0, 9).forEach(write -> put("plain"));
        runAll(listeners);

        replica.replace(history.successor(2).state());

        assertThat(hub.hasTold(3)).isFalse();
        assertThat(watches.hasTold(3)).isFalse();
        runAll(listeners);
        assertThat(hub.hasTold(3)).isTrue();
        assertThat(watches.hasTold(3)).isTrue();
    }

    @Test
    void shouldHoldListenersUntilAllSettingsShowTheirRevision() {
        Setting<Long> size = made("size");
        hub.setting(LAYERS, "plain", ValueType.of(Long.class), 0L).onChange((before, now) -> heard.add(size.get()));
        watches.listen(SHOP, Watch.key("plain"), event -> heard.add(size.get()));

        long revision = put("plain", "size");
        runAll(listeners);

        assertThat(heard).isEmpty();
        assertThat(watches.hasTold(revision)).isFalse();
        runAll(workers);
        assertThat(hub.hasTold(revision)).isFalse();
        runAll(listeners);
        assertThat(heard).containsExactly(revision, revision);
        assertThat(hub.hasTold(revision) && watches.hasTold(revision)).isTrue();
    }

    @Test
    void shouldDropAHeldValueIfItsSubscriptionIsClosed() {
        Setting<Long> size = made("size");
        Subscription subscription =
                hub.setting(LAYERS, "plain", ValueType.of(Long.class), 0L).onChange((before, now) -> heard.add(now));
        long revision = put("plain", "size");
        List<CompletableFuture<Void>> told = new ArrayList<>();
        hub.toldNewest((listener, future) -> told.add(future));
        runAll(listeners);

        subscription.close();

        assertThat(told).singleElement().matches(CompletableFuture::isDone);
        runAll(workers);
        runAll(listeners);
        assertThat(heard).isEmpty();
        assertThat(size.get()).isEqualTo(revision);
    }

    @Test
    void shouldNotCallAListenerThatWasClosedWhileItsValuesWereCompared() {
        List<Subscription> subscriptions = new ArrayList<>();
        final class Closing {
            @Override
            public boolean equals(Object other) {
                subscriptions.forEach(Subscription::close);
                return this == other;
            }

            @Override
            public int hashCode() {
                return 0;
            }
        }
        Subscription subscription = hub.setting(
                        LAYERS, "key", ValueType.of("closing", text -> new Closing()), new Closing())
                .onChange((before, now) -> heard.add(now));
        put("key");
        runAll(workers);
        subscriptions.add(subscription);

        runAll(listeners);

        assertThat(heard).isEmpty();
    }

    @Test
    void shouldGoOnOnceAHangingSettingIsReportedAndReportItUntilItHasCaughtUp() {
        Setting<Long> size = made("size");
        CompletableFuture<Void> shown = barrier.whenShown(put("size"));
        var unused = shown.thenRun(() -> heard.addAll(hub.rejected()));
        whileDecoding = () -> {
            pass(Binding.PATIENCE);
            heard.add(shown.isDone());
            pass(Duration.ofSeconds(1));
            heard.add(barrier.whenShown(put("size")).isDone());
        };

        workers.remove(0).run();
        whileDecoding = () -> {};
        pass(Duration.ofSeconds(1));

        assertThat(heard).hasSize(3).startsWith(false).endsWith(true);
        assertThat(hub.rejected()).extracting(Rejection::key).containsExactly("size");
        runAll(workers);
        pass(Duration.ofSeconds(1));
        assertThat(hub.rejected()).isEmpty();
        assertThat(size.get()).isEqualTo(replica.state().revision());
        assertThat(hub.nanosUntilDue()).isEqualTo(Long.MAX_VALUE);
        assertThat(barrier.whenShown(put("size"))).isNotDone();
    }

    @Test
    void shouldLetAWriteWaitOnlyForItsOwnKeys() {
        Setting<Long> size = made("size");
        long changed = put("size");
        long last = put("other");

        List<CompletableFuture<Void>> own = List.of(
                whenWritten(new Outcome.Unchanged(last), "size"),
                whenWritten(new Outcome.Committed(last, true), "other", "size"),
                whenWritten(new Outcome.Unchanged(last)));

        assertThat(whenWritten(new Outcome.Committed(last, true), "other")).isCompleted();
        assertThat(whenWritten(new Outcome.Unchanged(changed), "other")).isCompleted();
        assertThat(own).noneMatch(CompletableFuture::isDone);
        runAll(workers);
        assertThat(own).allMatch(CompletableFuture::isDone);
        assertThat(size.get()).isEqualTo(changed);
    }

    @Test
    void shouldNotHoldAWriteOfOtherKeysBetweenTwoChangesOfASetting() {
        Setting<Long> size = made("size");
        long first = put("size");
        long between = put("other");
        put("size");

        assertThat(whenWritten(new Outcome.Committed(between, true), "other")).isCompleted();
        assertThat(whenWritten(new Outcome.Committed(first, true), "size")).isNotDone();
        assertThat(size.get()).isZero();
    }

    @Test
    void shouldNotHoldAWriteThatAsksWhileItsRunEnds() {
        Setting<Long> size = made("size");
        Outcome outcome = new Outcome.Committed(put("size"), true);
        CompletableFuture<CompletableFuture<Void>> second =
                whenWritten(outcome, "size").thenApply(done -> whenWritten(outcome, "size"));
        var unused = second.thenAccept(asked -> heard.add(asked.isDone()));

        runAll(workers);

        assertThat(heard).containsExactly(true);
        assertThat(size.get()).isEqualTo(outcome.revision());
    }

    @Test
    void shouldWaitOnlyOnceForASettingThatIsLateAtEachRun() {
        Setting<Long> size = made("size");
        put("size");
        whileDecoding = () -> {
            heard.add(barrier.whenShown(put("size")).isDone());
            pass(Binding.PATIENCE.plusSeconds(1));
        };

        IntStream.range(0, 4).forEach(run -> workers.remove(0).run());

        assertThat(heard).containsExactly(false, true, true, true);
        assertThat(size.get()).isLessThan(replica.state().revision());
    }

    @Test
    void shouldTakeAnyTimeoutForABlockingWait() {
        assertThatCode(() -> hub.blockingWait().await(Duration.ofMillis(Long.MAX_VALUE)))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldMakeOnlyTheSettingsOfChangedKeysAfterAJump() {
        put("kept", "gone");
        List<Setting<Long>> settings = List.of(made("kept"), made("gone"), made("new"));
        long before = replica.state().revision();
        history.remove("gone");
        history.put("new", "7");

        replica.jump(history.state());

        assertThat(workers).hasSize(2);
        assertThat(barrier.whenShown(before)).isCompleted();
        assertThat(barrier.whenShown(before + 1)).isNotDone();
        runAll(workers);
        assertThat(settings).extracting(Setting::get).containsExactly(before, 0L, 7L);
    }

    @Test
    void shouldFailItsWaitsWhenItIsClosed() {
        Setting<Long> size = made("size");
        CompletableFuture<Void> before = barrier.whenShown(put("size"));

        hub.close();

        assertThat(List.of(before, barrier.whenShown()))
                .allSatisfy(wait -> assertThat(wait)
                        .failsWithin(Duration.ZERO)
                        .withThrowableThat()
                        .withCauseInstanceOf(ClosedException.class));
        assertThat(size.get()).isZero();
    }

    @Test
    void shouldCallNoListenerInTheMiddleOfAStepAfterItIsClosed() {
        Setting<Long> first = hub.setting(LAYERS, "first", ValueType.of(Long.class), 0L);
        first.onChange((before, now) -> heard.add(now));
        put("first");
        hub.close();
        beforeViews = () -> runAll(listeners);

        put("first", "second");

        assertThat(heard).isEmpty();
    }

    @SeededTest(300)
    void shouldTellOfNoRevisionBeforeAllSettingsShowIt(long seed) {
        Random random = new Random(seed);
        List<String> keys = List.of("a", "b", "c", "d");
        Setting<Long> plain = hub.setting(LAYERS, "c", ValueType.of(Long.class), 0L);
        List<Setting<Long>> settings = List.of(made("a"), made("b"), plain.map(value -> value), made("d"));
        List<String> faults = new ArrayList<>();
        class Check {
            void at(long revision) {
                IntStream.range(0, keys.size())
                        .filter(i -> settings.get(i).get() < valueAt(revision, keys.get(i)))
                        .forEach(i -> faults.add(keys.get(i) + " is behind revision " + revision));
            }
        }
        Check check = new Check();
        watches.listen(SHOP, Watch.namespace(), event -> check.at(event.revision()));
        watches.listen(SHOP, Watch.namespace().mode(Delivery.LATEST), event -> check.at(event.revision()));
        plain.onChange((before, now) -> check.at(now));
        settings.get(0).onChange((before, now) -> {
            check.at(now);
            heard.add(now);
        });
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        Runnable act = () -> {
            String[] chosen =
                    keys.stream().filter(key -> random.nextInt(3) == 0).toArray(String[]::new);
            long revision = 1 + random.nextLong(replica.state().revision());
            switch (random.nextInt(6)) {
                case 0 -> put(chosen.length == 0 ? new String[] {"other"} : chosen);
                case 1 -> jumpOver(keys.get(random.nextInt(keys.size())));
                case 2 -> waits.add(barrier.whenShown(revision).thenRun(() -> check.at(revision)));
                case 3 -> runOne(listeners, random);
                default -> runOne(workers, random);
            }
        };
        whileDecoding = () -> IntStream.range(0, random.nextInt(4)).forEach(i -> act.run());

        IntStream.range(0, 300).forEach(i -> act.run());
        whileDecoding = () -> {};
        runAll(workers);
        runAll(listeners);

        long last = replica.state().revision();
        assertThat(faults).isEmpty();
        assertThat(waits).isNotEmpty().allSatisfy(wait -> assertThat(wait).isCompleted());
        assertThat(heard).endsWith(valueAt(last, "a"));
        assertThat(hub.hasTold(last) && watches.hasTold(last)).isTrue();
        assertThat(hub.nanosUntilDue()).isEqualTo(Long.MAX_VALUE);
    }

    private long valueAt(long revision, String key) {
        String text = history.stateAt(revision).namespace(SHOP).value(key);
        return text == null ? 0 : Long.parseLong(text);
    }

    /** A setting with a decoder of the application, which therefore runs on a worker. */
    private Setting<Long> made(String key) {
        ValueType<Long> type = ValueType.of(key, text -> {
            whileDecoding.run();
            return Long.parseLong(text);
        });
        return hub.setting(LAYERS, key, type, 0L);
    }

    private CompletableFuture<Void> whenWritten(Outcome outcome, String... keys) {
        return hub.whenWritten(outcome, () -> Map.of(SHOP, Set.of(keys)));
    }

    /** Gives those keys the revision of their commit as the value, and returns that. */
    private long put(String... keys) {
        replica.offer(commit(keys));
        return replica.state().revision();
    }

    private void jumpOver(String key) {
        commit(key);
        commit("other");
        replica.jump(history.state());
    }

    private Commit commit(String... keys) {
        String revision = Long.toString(history.state().revision() + 1);
        return history.update(List.of(keys).stream()
                .map(key -> new Operation.Put(SHOP, key, revision))
                .toArray(Operation[]::new));
    }

    private void pass(Duration time) {
        nowNanos += time.toNanos();
        hub.onTick();
    }

    private static void runOne(List<Runnable> tasks, Random random) {
        if (!tasks.isEmpty()) {
            tasks.remove(random.nextInt(tasks.size())).run();
        }
    }

    private static void runAll(List<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove(0).run();
        }
    }
}
