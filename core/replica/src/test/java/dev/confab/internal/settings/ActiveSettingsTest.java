package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.ApplyResult;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Operation;
import dev.confab.settings.Decoder;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.testing.CommitHistory;
import dev.confab.watch.Subscription;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Settings that are made for each use neither fail nor add up, and no other setting notices. */
@Tag("slow")
final class ActiveSettingsTest {

    private static final Layers SHOP = Layers.of("prod/shop");
    private static final ValueType<Integer> INT = ValueType.of(Integer.class);

    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final AtomicLong now = new AtomicLong();
    private final SettingHub hub = new SettingHub(
            "n",
            views,
            revision -> replica.commit(revision).map(RecentCommit::commit),
            tasks::add,
            tasks::add,
            now::get);

    @BeforeEach
    void observe() {
        replica.observe(views);
    }

    @Test
    void shouldReadThePresentValueOfEachHoweverManyThereAre() {
        // given
        put("limit", 1);
        List<Setting<Integer>> all = new ArrayList<>();
        for (int i = 0; i < SettingHub.SETTINGS_MAX + 100; i++) {
            all.add(hub.setting(SHOP, "limit", INT, -i));
        }
        assertThat(hub.kept().size()).isEqualTo(SettingHub.SETTINGS_MAX);
        // when
        put("limit", 2);
        // then
        assertThat(all).allSatisfy(setting -> assertThat(setting.get()).isEqualTo(2));
        assertThat(hub.kept().size()).isEqualTo(SettingHub.SETTINGS_MAX);
        // when
        remove("limit");
        run();
        // then
        assertThat(all.get(7).get()).isEqualTo(-7);
    }

    @Test
    void shouldKeepTheLastGoodValueOfOneThatRested() {
        // given
        put("limit", 1);
        Setting<Integer> setting = hub.setting(SHOP, "limit", INT, 0);
        Setting<Integer> twice = setting.map(value -> value * 2);
        // when
        twice.close();
        setting.close();
        assertThat(hub.kept().size()).isZero();
        put("limit", "many");
        run();
        // then
        assertThat(twice.get()).isEqualTo(2);
        assertThat(setting.get()).isEqualTo(1);
        assertThat(hub.kept().size()).isEqualTo(2);
        // when
        put("limit", 3);
        run();
        // then
        assertThat(present(twice).value()).isEqualTo(6);
        assertThat(present(setting).value()).isEqualTo(3);
    }

    @Test
    void shouldNotShowAValueThatWasReplacedWhileTheSettingWoke() {
        // given
        Map<String, Runnable> whileDecoding = new HashMap<>();
        ValueType<String> type = ValueType.of("text", text -> {
            whileDecoding.getOrDefault(text, () -> {}).run();
            return text;
        });
        Setting<String> setting = hub.setting(SHOP, "limit", type, "");
        setting.close();
        put("limit", "old");
        List<Boolean> hasValue = new ArrayList<>();
        whileDecoding.put("old", () -> put("limit", "new"));
        whileDecoding.put("new", () -> hasValue.add(SettingAccess.SETTING.get().present(setting) != null));
        // when
        String read = setting.get();
        // then
        assertThat(read).isEqualTo("new");
        assertThat(hasValue).as("other threads could read the old value").containsExactly(false);
    }

    @Test
    void shouldNotWakeASettingForAListenerThatIsClosed() {
        // given
        Setting<Integer> setting = hub.setting(SHOP, "limit", INT, 0);
        setting.onChange((before, now) -> {}).close();
        setting.close();
        // when
        run();
        // then
        assertThat(hub.kept().size()).isZero();
    }

    @Test
    void shouldRestAfterItsUpdateIfItIsClosedMeanwhileUnlessItHasANewUser() {
        // given
        ValueType<Integer> offTheLoop = ValueType.of("number", Integer::valueOf);
        Setting<Integer> unused = hub.setting(SHOP, "limit", offTheLoop, 0);
        Setting<Integer> reused = hub.setting(SHOP, "limit", offTheLoop, 1);
        put("limit", "many");
        // when
        unused.close();
        reused.close();
        assertThat(hub.setting(SHOP, "limit", offTheLoop, 1)).isSameAs(reused);
        run();
        // then
        assertThat(hub.kept().size()).isEqualTo(1);
        assertThat(hub.rejected()).hasSize(1);
        assertThat(List.of(unused.get(), reused.get())).containsExactly(0, 1);
    }

    @Test
    void shouldDeriveAgainAndAgain() {
        // given
        Setting<Integer> limit = hub.setting(SHOP, "limit", INT, 1);
        List<Setting<Integer>> all = new ArrayList<>();
        for (int i = 0; i < SettingHub.SETTINGS_MAX + 100; i++) {
            int factor = i;
            all.add(limit.map(value -> value * factor));
        }
        // when
        put("limit", 2);
        run();
        // then
        for (int i = all.size() - 1; i >= 0; i--) { // from the oldest, each read would put the next one to rest
            assertThat(all.get(i).get()).isEqualTo(2 * i);
        }
        assertThat(hub.kept().size()).isLessThanOrEqualTo(SettingHub.SETTINGS_MAX + 1);
    }

    /** Proves that neither the setting nor what its decoder refers to, such as a whole request, stays. */
    @Test
    void shouldForgetWhatNobodyRefersTo() {
        // given
        put("limit", 1);
        WeakReference<Decoder<Integer>> decoder = bindForOneUse();
        // then
        await().until(() -> keptAfterCollection() == 0 && decoder.get() == null);
    }

    private WeakReference<Decoder<Integer>> bindForOneUse() {
        AtomicInteger request = new AtomicInteger(1);
        Decoder<Integer> decoder = text -> request.get() * Integer.parseInt(text);
        Setting<Integer> setting = hub.setting(SHOP, "limit", ValueType.of("own", decoder), 0);
        assertThat(setting.map(value -> value + request.get()).get()).isEqualTo(2);
        put("limit", 1);
        run();
        return new WeakReference<>(decoder);
    }

    @Test
    void shouldCallAListenerUntilItIsClosedThoughNobodyRefersToItsSetting() {
        // given
        List<Integer> heard = new ArrayList<>();
        Deque<Subscription> subscriptions = new ArrayDeque<>();
        subscriptions.add(
                hub.setting(SHOP, "limit", INT, 0).map(value -> -value).onChange((before, after) -> heard.add(after)));
        keptAfterCollection();
        // when
        put("limit", 1);
        run();
        // then
        assertThat(heard).containsExactly(-1);
        // when
        subscriptions.remove().close();
        // then
        await().until(() -> keptAfterCollection() == 0);
    }

    @Test
    void shouldNotLetOneCallerEndTheUseOfAnother() {
        // given
        Setting<Integer> own = hub.setting(SHOP, "limit", INT, 0);
        Setting<Integer> same = hub.setting(SHOP, "limit", INT, 0);
        assertThat(same).isSameAs(own);
        // when
        same.close();
        // then
        assertThat(present(own)).isNotNull();
        // when
        same.close();
        same.close();
        put("limit", 1);
        // then
        assertThat(own.get()).isEqualTo(1);
        // when
        List<Integer> heard = new ArrayList<>();
        own.close();
        own.onChange((before, after) -> heard.add(after));
        own.close();
        put("limit", 2);
        run();
        // then
        assertThat(heard).containsExactly(2);
    }

    @Test
    void shouldHaveAFixedValueForTests() {
        Setting<Integer> fixed = Setting.of(3);
        Subscription subscription = fixed.onChange((before, after) -> {});
        assertThat(fixed.get()).isEqualTo(3);
        assertThat(fixed.map(value -> value + 1).get()).isEqualTo(4);
        assertThat(fixed.origin().isDefault()).isTrue();
        subscription.close();
        fixed.close();
        assertThat(fixed.get()).isEqualTo(3);
    }

    private int keptAfterCollection() {
        System.gc();
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        hub.onTick();
        run();
        return hub.kept().size();
    }

    private void put(String key, Object value) {
        apply(new Operation.Put("prod/shop", key, "" + value));
    }

    private void remove(String key) {
        apply(new Operation.Remove("prod/shop", key));
    }

    private void apply(Operation operation) {
        assertThat(replica.offer(history.update(operation))).isEqualTo(ApplyResult.APPLIED);
    }

    private void run() {
        for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
            next.run();
        }
    }

    private static <T> SettingValue<T> present(Setting<T> setting) {
        return SettingAccess.SETTING.get().present(setting);
    }
}
