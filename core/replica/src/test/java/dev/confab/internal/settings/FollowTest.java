package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.state.Commit;
import dev.confab.settings.Setting;
import dev.confab.watch.Subscription;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FollowTest {

    private final SteppedListeners node = new SteppedListeners();
    private final List<Integer> calls = new ArrayList<>();

    @Test
    void shouldCallWithThePresentValueBeforeItReturnsAndThenOnceForEachChange() {
        node.put("prod", "size", "1");

        Subscription subscription = node.size().follow(this::resize);
        assertThat(calls).containsExactly(1);

        node.put("prod", "size", "2");
        node.put("prod", "size", "2");
        node.remove("prod", "size");
        subscription.close();
        node.put("prod", "size", "3");
        assertThat(calls).containsExactly(1, 2, 8);
    }

    @Test
    void shouldDeliverAChangeDuringTheFirstCallAfterThatCall() {
        node.size().follow(size -> {
            if (size == 8) {
                Commit commit = node.put("prod", "size", "2");
                assertThat(node.settings.hasTold(commit.revision())).isFalse();
            }
            calls.add(size);
        });
        node.tasks.runAll();

        assertThat(calls).containsExactly(8, 2);
        assertThat(node.settings.hasTold(node.replica.state().revision())).isTrue();
    }

    @Test
    void shouldGiveTheFallbackAndRejectTheStoredValueIfTheFirstCallThrows() {
        Commit bad = node.put("prod", "size", "0");

        node.size().follow(this::resize);
        node.tasks.runAll();

        assertThat(calls).containsExactly(0, 8);
        assertThat(node.rejectedKeys()).containsExactly("size");
        assertThat(node.rejects(bad)).isTrue();

        node.put("prod", "size", "0");
        assertThat(node.rejectedKeys()).containsExactly("size");

        node.put("prod", "size", "2");
        assertThat(calls).containsExactly(0, 8, 0, 2);
        assertThat(node.rejectedKeys()).isEmpty();
    }

    @Test
    void shouldMapTheFallbackForAMappedSetting() {
        node.put("prod", "size", "-1");

        node.size().map(size -> size * 2).map(size -> size + 1).follow(this::resize);

        assertThat(calls).containsExactly(-1, 17);
        assertThat(node.rejectedKeys()).containsExactly("size");
    }

    @Test
    void shouldThrowAndLeaveNothingIfTheFallbackThrowsToo() {
        node.put("prod", "size", "-9");
        Setting<Integer> smaller = node.size().map(size -> size - 8);

        assertThatThrownBy(() -> smaller.follow(this::resize)).hasMessage("bad size 0");
        node.put("prod", "size", "10");

        assertThat(calls).containsExactly(-17, 0);
        assertThat(node.rejectedKeys()).isEmpty();
        assertThat(node.settings.listeners().settings()).isEmpty();
    }

    @Test
    void shouldNotCallTwiceWithTheFallbackIfNoValueIsStored() {
        Setting<Integer> smaller = node.size().map(size -> size - 8);

        assertThatThrownBy(() -> smaller.follow(this::resize)).hasMessage("bad size 0");

        assertThat(calls).containsExactly(0);
    }

    @Test
    void shouldGoOnIfNobodyRefersToTheSettingOrTheSubscription() {
        try (Setting<Integer> doubled = node.size().map(size -> size * 2)) {
            doubled.follow(this::resize);
        }
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        await().until(() -> {
            System.gc();
            return garbage.get() == null;
        });

        node.put("prod", "size", "2");

        assertThat(calls).containsExactly(16, 4);
    }

    @Test
    void shouldCallOnceForAConstant() {
        Setting.of(3).follow(this::resize).close();

        assertThat(calls).containsExactly(3);
    }

    private void resize(int size) {
        calls.add(size);
        if (size <= 0) {
            throw new IllegalArgumentException("bad size " + size);
        }
    }
}
