package dev.confab.internal.settings;

import static dev.confab.internal.settings.SteppedListeners.LAYERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Operation;
import dev.confab.internal.watch.ListenerRejections;
import dev.confab.internal.watch.SelfReportingListener;
import dev.confab.settings.Default;
import dev.confab.settings.Rejection;
import dev.confab.settings.ValueType;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A listener that throws has rejected the keys of that change. */
final class ThrowingListenersTest {

    private final SteppedListeners node = new SteppedListeners();
    private Runnable inCall = () -> {};
    private boolean isFailing;
    private int calls;

    enum Way {
        FOLLOW,
        ON_CHANGE,
        MAPPED,
        RECORD,
        NAMESPACE,
        LAYERED
    }

    record Pool(@Default("8") int size, @Default("1") int queue) {}

    @ParameterizedTest
    @EnumSource
    void shouldNameTheKeyAndTheClassButNotTheMessage(Way way) {
        List<Rejection> announced = new ArrayList<>();
        node.settings.listenToRejections(announced::add);
        listenAndFail(way);

        Commit commit = node.put("prod", "size", "1");

        assertThat(node.rejects(commit)).isTrue();
        assertThat(node.settings.listenerRejections().of(commit.revision(), List.of()))
                .isPresent();
        assertThat(node.settings.rejected())
                .isEqualTo(announced)
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.revision()).isEqualTo(commit.revision());
                    assertThat(one.author()).contains(commit.author());
                    assertThat(one.toString())
                            .startsWith("size@1 of prod")
                            .contains("a listener threw java.lang.IllegalStateException")
                            .doesNotContain("hunter2");
                });
        assertThat(node.settings.rejections()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void shouldRepeatTheCallIfTheSameValueIsWrittenAgain(Way way) {
        listenAndFail(way);
        node.put("prod", "size", "1");

        assertThat(node.rejects(node.put("prod", "size", "1"))).isTrue();
        assertThat(node.settings.rejected()).map(Rejection::version).containsExactly(2L);

        isFailing = false;
        assertThat(node.rejects(node.put("prod", "size", "1"))).isFalse();
        assertThat(node.rejectedKeys()).isEmpty();
        assertThat(calls).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRejectARemovalUntilTheNextCallReturns(Way way) {
        node.put("prod", "size", "1");
        listenAndFail(way);

        assertThat(node.rejects(node.remove("prod", "size"))).isTrue();
        assertThat(node.rejectedKeys()).containsExactly("size");

        isFailing = false;
        node.put("prod", "size", "8");
        assertThat(node.rejectedKeys()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldEndWhenTheSubscriptionIsClosed(Way way) {
        Subscription subscription = listenAndFail(way);
        node.put("prod", "size", "1");
        assertThat(node.rejectedKeys()).containsExactly("size");

        subscription.close();

        assertThat(node.rejectedKeys()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldRecordNothingIfTheSubscriptionIsClosedDuringTheCall(Way way) {
        Subscription subscription = listenAndFail(way);
        inCall = subscription::close;

        node.put("prod", "size", "1");

        assertThat(calls).isOne();
        assertThat(node.rejectedKeys()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotCountTheRevisionAsToldBeforeTheCallHasEnded(Way way) {
        listenAndFail(way);
        AtomicReference<Boolean> wasTold = new AtomicReference<>();
        inCall = () -> wasTold.set(hasTold());

        node.put("prod", "size", "1");

        assertThat(wasTold).hasValue(false);
        assertThat(hasTold()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = "NAMESPACE", mode = EnumSource.Mode.EXCLUDE)
    void shouldBlameNoHiddenWriteAndEndWhenAnotherLayerTakesOver(Way way) {
        listenAndFail(way);
        node.put("prod", "size", "1");

        assertThat(node.rejects(node.put("global", "size", "2"))).isFalse();
        assertThat(node.rejects(node.put("other", "size", "2"))).isFalse();
        assertThat(node.settings.rejected(node.views.of(LAYERS), "size")).hasSize(1);
        assertThat(node.rejects(node.remove("prod", "size"))).isTrue();

        isFailing = false;
        node.put("prod", "size", "2");
        assertThat(node.rejectedKeys()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"FOLLOW", "ON_CHANGE", "MAPPED"})
    void shouldBlameAHiddenWriteThatCountsBecauseTheHigherLayerIsNotUsable(Way way) {
        node.put("prod", "size", "large");
        listenAndFail(way);

        Commit commit = node.put("global", "size", "2");

        assertThat(calls).isOne();
        assertThat(node.settings.usage().rejected(commit.revision(), commit.changes()))
                .isEmpty();
        assertThat(node.rejects(commit)).isTrue();
    }

    /** A client gets each change in this way. */
    @ParameterizedTest
    @EnumSource
    void shouldRejectAndRepeatAfterAJump(Way way) {
        listenAndFail(way);
        Commit bad = node.history.update(new Operation.Put("prod", "size", "1"));
        node.history.update(new Operation.Put("other", "size", "1"));
        node.replica.jump(node.history.state());
        node.tasks.runAll();
        assertThat(node.settings.rejected()).map(Rejection::revision).containsExactly(bad.revision());

        isFailing = false;
        node.history.update(new Operation.Put("prod", "size", "1"));
        node.replica.jump(node.history.state());
        node.tasks.runAll();
        assertThat(node.rejectedKeys()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldEndWhenARestoreBringsBackTheOldValue(Way way) {
        Commit good = node.put("prod", "size", "1");
        listenAndFail(way);
        node.put("prod", "size", "2");
        assertThat(node.rejectedKeys()).containsExactly("size");

        isFailing = false;
        node.replica.replace(node.history.successor((int) good.revision()).state());
        node.tasks.runAll();

        assertThat(node.rejectedKeys()).isEmpty();
    }

    @Test
    void shouldRepeatTheCallWithItsOldValueAndOnlyUntilItReturns() {
        List<String> heard = new ArrayList<>();
        node.size().onChange((before, now) -> {
            heard.add(before + " to " + now);
            call();
        });
        isFailing = true;
        node.put("prod", "size", "1");

        isFailing = false;
        node.put("prod", "size", "1");
        node.put("prod", "size", "1");

        assertThat(heard).containsExactly("8 to 1", "8 to 1");
    }

    @Test
    void shouldKeepEachKeyOfAWatchUntilACallForThatKeyReturns() {
        listenAndFail(Way.NAMESPACE);
        node.update(new Operation.Put("prod", "a", "1"), new Operation.Put("prod", "b", "1"));

        isFailing = false;
        Commit other = node.put("prod", "c", "1");
        node.put("prod", "a", "2");

        assertThat(node.rejects(other)).isFalse();
        assertThat(node.rejectedKeys()).containsExactly("b");
    }

    @Test
    void shouldRejectThePresentValuesWithTheirOwnRevisions() {
        Commit first = node.put("prod", "a", "1");
        Commit second = node.put("prod", "b", "1");
        isFailing = true;

        node.watches.listen("prod", Watch.namespace().withPresent(), event -> call());
        node.tasks.runAll();

        assertThat(node.settings.rejected())
                .map(Rejection::revision)
                .containsExactly(first.revision(), second.revision());
    }

    @Test
    void shouldNameOnlyTheChangedKeysOfARecordAndClearThemTogether() {
        node.put("prod", "queue", "2");
        listenAndFail(Way.RECORD);

        node.put("prod", "size", "1");
        assertThat(node.rejectedKeys()).containsExactly("size");
        node.put("prod", "queue", "3");
        assertThat(node.rejectedKeys()).containsExactly("size", "queue");

        isFailing = false;
        node.put("prod", "size", "2");
        assertThat(node.rejectedKeys()).isEmpty();
    }

    @Test
    void shouldNotRepeatTheCallForAKeyThatTheListenerDidNotReject() {
        node.settings.bind(LAYERS, "", Binder.of(Pool.class)).map(Pool::size).onChange((before, now) -> call());
        isFailing = true;
        node.put("prod", "size", "1");

        assertThat(node.rejects(node.put("prod", "queue", "3"))).isFalse();
        assertThat(calls).isOne();
    }

    @Test
    void shouldNameAndRepeatTheKeyOfAPlaceholder() {
        node.update(new Operation.Put("prod", "size", "${base}"), new Operation.Put("prod", "base", "1"));
        listenAndFail(Way.ON_CHANGE);

        assertThat(node.rejects(node.put("prod", "base", "2"))).isTrue();
        assertThat(node.rejectedKeys()).containsExactly("base");

        isFailing = false;
        node.put("prod", "base", "2");
        assertThat(node.rejectedKeys()).isEmpty();
    }

    @Test
    void shouldNameTheItemsOfAListThatAHigherLayerReplaces() {
        node.update(new Operation.Put("global", "ports[0]", "1"), new Operation.Put("global", "ports[1]", "2"));
        node.settings
                .setting(LAYERS, "ports", ValueType.listOf(Integer.class), List.of())
                .onChange((before, now) -> call());
        isFailing = true;

        assertThat(node.rejects(node.put("prod", "ports[0]", "3"))).isTrue();
        assertThat(node.rejectedKeys()).containsExactly("ports[0]", "ports[1]");
    }

    @Test
    void shouldKeepAndListOnlyTheNewestKeysOfOneListener() {
        listenAndFail(Way.NAMESPACE);
        Commit oldest = node.put("prod", "oldest", "1");
        Commit kept = node.put("prod", "kept", "1");
        node.update(IntStream.range(2, ListenerRejections.KEPT_MAX)
                .mapToObj(number -> new Operation.Put("prod", "key" + number, "1"))
                .toArray(Operation[]::new));
        assertThat(node.rejects(oldest)).isTrue();

        node.put("prod", "newest", "1");

        assertThat(node.rejects(oldest)).isFalse();
        assertThat(node.rejects(kept)).isTrue();
        assertThat(node.rejectedKeys()).hasSize(ListenerRejections.LISTED_MAX).endsWith("newest");
    }

    @Test
    void shouldRecordNothingForAListenerThatReportsByItself() {
        SelfReportingListener listener = event -> call();
        node.watches.listen("prod", Watch.namespace(), listener);
        isFailing = true;

        node.put("prod", "size", "1");

        assertThat(calls).isOne();
        assertThat(node.rejectedKeys()).isEmpty();
    }

    private Subscription listenAndFail(Way way) {
        Subscription subscription = switch (way) {
            case FOLLOW -> node.size().follow(size -> call());
            case ON_CHANGE -> node.size().onChange((before, now) -> call());
            case MAPPED -> node.size().map(size -> size * 2).onChange((before, now) -> call());
            case RECORD -> node.settings.bind(LAYERS, "", Binder.of(Pool.class)).follow(pool -> call());
            case NAMESPACE -> node.watches.listen("prod", Watch.namespace(), event -> call());
            case LAYERED -> node.watches.listen(node.views.of(LAYERS), Watch.namespace(), event -> call());
        };
        node.tasks.runAll();
        calls = 0;
        isFailing = true;
        return subscription;
    }

    private boolean hasTold() {
        long revision = node.replica.state().revision();
        return node.settings.hasTold(revision) && node.watches.hasTold(revision);
    }

    private void call() {
        calls++;
        inCall.run();
        if (isFailing) {
            throw new IllegalStateException("hunter2");
        }
    }
}
