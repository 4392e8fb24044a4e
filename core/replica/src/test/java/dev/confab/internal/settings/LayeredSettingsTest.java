package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.ApplyResult;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.LocalLayer;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What settings read where layers say different things about one of them, and where some of that is at fault. */
final class LayeredSettingsTest {

    private static final Layers SHOP = new Layers(List.of(), List.of("prod", "global"));
    private static final ValueType<Integer> INT = ValueType.of(Integer.class);
    private static final ValueType<List<Integer>> INTS = ValueType.listOf(Integer.class);

    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final SettingHub hub = new SettingHub(
            "n",
            views,
            revision -> replica.commit(revision).map(RecentCommit::commit),
            tasks::add,
            tasks::add,
            System::nanoTime);

    record Pool(
            @Default("4") int maxSize,
            @Default("300ms") Duration timeout,
            @Default("false") boolean enabled) {}

    record Shop(List<Integer> ports, List<Pool> pools, Map<String, Integer> weights, Pool main) {}

    @BeforeEach
    void observe() {
        replica.observe(views);
    }

    @Test
    void shouldTakeAListFromOneLayerAsLayersChange() {
        // given
        Setting<Shop> shop = hub.bind(SHOP, "shop", Binder.of(Shop.class));
        Setting<List<Integer>> ports = hub.setting(SHOP, "shop.ports", INTS, List.of());
        List<List<Integer>> heard = new ArrayList<>();
        ports.onChange((before, after) -> heard.add(after));
        // when
        put("global", "shop.ports[0]", 1, "shop.ports[1]", 2, "shop.ports[2]", 3);
        put("prod", "shop.ports[0]", 9);
        // then
        assertThat(ports.get()).containsExactly(9).isEqualTo(shop.get().ports());
        // when
        put("prod", "shop.ports[1]", 8);
        put("global", "shop.ports[3]", 4);
        // then
        assertThat(ports.get()).containsExactly(9, 8).isEqualTo(shop.get().ports());
        // when
        remove("prod", "shop.ports[0]", "shop.ports[1]");
        // then
        assertThat(ports.get()).containsExactly(1, 2, 3, 4).isEqualTo(shop.get().ports());
        // when
        put("prod", "shop.ports", "7, 6");
        // then
        assertThat(ports.get()).containsExactly(7, 6).isEqualTo(shop.get().ports());
        // when
        put("prod", "shop.ports", "");
        // then
        assertThat(ports.get()).isEmpty();
        assertThat(shop.get().ports()).isEmpty();
        assertThat(heard)
                .containsExactly(
                        List.of(1, 2, 3), List.of(9), List.of(9, 8), List.of(1, 2, 3, 4), List.of(7, 6), List.of());
        assertThat(hub.rejected()).isEmpty();
    }

    @Test
    void shouldMixNoRecordsOfAListOfTwoLayersHoweverItsElementsAreWritten() {
        for (String element : List.of("shop.pools[0]", "shop.pools.0")) {
            for (String other : List.of("shop.pools[0]", "shop.pools.0")) {
                // given
                Setting<Shop> shop = hub.bind(SHOP, "shop", Binder.of(Shop.class));
                // when
                put("global", element + ".max-size", 1, element + ".timeout", "1s");
                put("prod", other + ".maxSize", 2);
                // then
                assertThat(shop.get().pools())
                        .as("%s over %s", other, element)
                        .containsExactly(new Pool(2, Duration.ofMillis(300), false));
                remove("global", element + ".max-size", element + ".timeout");
                remove("prod", other + ".maxSize");
            }
        }
    }

    @Test
    void shouldMergeRecordsAndMapsOfLayers() {
        // given
        put("global", "shop.main.max-size", 1, "shop.main.timeout", "1s", "shop.weights.a", 1, "shop.weights.b", 1);
        put("prod", "shop.main.maxSize", 2, "shop.weights.b", 2, "shop.weights.c", 2);
        // when
        Shop shop = hub.bind(SHOP, "shop", Binder.of(Shop.class)).get();
        // then
        assertThat(shop.main()).isEqualTo(new Pool(2, Duration.ofSeconds(1), false));
        assertThat(shop.weights()).containsOnly(entry("a", 1), entry("b", 2), entry("c", 2));
        // when
        put("prod", "shop.weights", "d=4");
        remove("prod", "shop.weights.b", "shop.weights.c");
        // then
        assertThat(hub.bind(SHOP, "shop", Binder.of(Shop.class)).get().weights())
                .containsOnly(entry("d", 4));
    }

    @Test
    void shouldReadAKeyInTheSpellingOfTheHighestLayer() {
        // given
        Setting<Integer> size = hub.setting(SHOP, "shop.main.maxSize", INT, 0);
        Setting<Shop> shop = hub.bind(SHOP, "shop", Binder.of(Shop.class));
        for (String spelling : List.of("maxSize", "max-size", "max_size", "MAX_SIZE", "maxsize")) {
            // when
            put("global", "shop.main.maxSize", 1);
            put("prod", "shop.main." + spelling, 2);
            // then
            assertThat(size.get()).as(spelling).isEqualTo(2);
            assertThat(shop.get().main().maxSize()).as(spelling).isEqualTo(2);
            // when
            remove("prod", "shop.main." + spelling);
            // then
            assertThat(size.get()).isEqualTo(1);
            assertThat(shop.get().main().maxSize()).isEqualTo(1);
        }
        assertThat(hub.rejected()).isEmpty();
    }

    @Test
    void shouldReadAListOrMapOfKeysAsOneSetting() {
        // given
        put("prod", "after[0]", "1d", "after[1]", "2d", "rates.eu", 1, "rates.US", 2, "maybe[0]", 3);
        // then
        assertThat(hub.setting(SHOP, "after", ValueType.listOf(Duration.class), List.of(Duration.ZERO))
                        .get())
                .containsExactly(Duration.ofDays(1), Duration.ofDays(2));
        assertThat(hub.setting(SHOP, "rates", ValueType.mapOf(String.class, Integer.class), Map.of())
                        .get())
                .containsOnly(entry("eu", 1), entry("US", 2));
        assertThat(hub.setting(SHOP, "maybe", ValueType.optional(INTS), Optional.empty())
                        .get())
                .contains(List.of(3));
        assertThat(hub.setting(SHOP, "none", INTS, List.of(7)).get()).containsExactly(7);
    }

    /** Proves that a bad field costs its own value only, and after a good record the last good one stays whole. */
    @Test
    void shouldTakeTheRestOfARecordWhereNoGoodOneCameBefore() {
        // given
        put("global", "main.maxSize", 1);
        put("prod", "main.timeout", "1s", "main.enabled", "perhaps", "main.maxSize", "many");
        // when
        Setting<Pool> pool = hub.bind(SHOP, "main", Binder.of(Pool.class));
        // then
        assertThat(pool.get()).isEqualTo(new Pool(1, Duration.ofSeconds(1), false));
        assertThat(hub.rejected()).extracting(Rejection::key).containsOnly("main.enabled", "main.maxSize");
        // when
        put("prod", "main.timeout", "2s");
        // then
        assertThat(pool.get()).isEqualTo(new Pool(1, Duration.ofSeconds(2), false));
        // when
        put("prod", "main.enabled", "yes", "main.maxSize", 3);
        // then
        assertThat(pool.get()).isEqualTo(new Pool(3, Duration.ofSeconds(2), true));
        assertThat(hub.rejected()).isEmpty();
        // when
        put("prod", "main.enabled", "perhaps", "main.timeout", "3s");
        // then
        assertThat(pool.get()).isEqualTo(new Pool(3, Duration.ofSeconds(2), true));
    }

    @Test
    void shouldNotShortenAListByABadElement() {
        // given
        put("global", "shop.ports[0]", 1, "shop.ports[1]", 2);
        put("prod", "shop.ports[0]", 7, "shop.ports[1]", "x", "shop.ports[2]", 9, "shop.weights.a", 1);
        // when
        Setting<Shop> shop = hub.bind(SHOP, "shop", Binder.of(Shop.class));
        // then
        assertThat(shop.get().ports()).containsExactly(1, 2);
        assertThat(shop.get().weights()).containsOnly(entry("a", 1));
        assertThat(hub.rejected()).extracting(Rejection::key).containsExactly("shop.ports[1]");
    }

    /** Proves that what one process has wrong in its environment hides nothing that is agreed on, now and later. */
    @Test
    void shouldReadTheNextLayerWhereAVariableCannotBeTaken() {
        // given
        Layers layers = SHOP.under(new LocalLayer(Map.of("limit", "1", "other", "x"), false))
                .under(new LocalLayer(
                        Map.of("main.max.size", "many", "main.timeout", "", "limit", "x", "name", "", "ports", ""),
                        true));
        put("prod", "main.maxSize", 2, "main.timeout", "2s", "name", "agreed", "ports[0]", 5);
        // when
        Setting<Pool> pool = hub.bind(layers, "main", Binder.of(Pool.class));
        Setting<Integer> limit = hub.setting(layers, "limit", INT, 0);
        Setting<Integer> other = hub.setting(layers, "other", INT, 0);
        Setting<List<Integer>> ports = hub.setting(layers, "ports", INTS, List.of());
        // then
        assertThat(pool.get()).isEqualTo(new Pool(2, Duration.ofSeconds(2), false));
        assertThat(limit.get()).isEqualTo(1);
        assertThat(ports.get()).containsExactly(5);
        assertThat(hub.setting(layers, "name", ValueType.of(String.class), "none")
                        .get())
                .isEmpty();
        assertThat(hub.rejected()).extracting(Rejection::key).containsOnly("main.maxSize", "limit", "other");
        // when
        put("prod", "main.maxSize", 3, "ports[1]", 6, "limit", 4);
        // then
        assertThat(limit.get()).isEqualTo(1);
        assertThat(other.get()).isZero();
        assertThat(pool.get().maxSize()).isEqualTo(3);
        assertThat(ports.get()).containsExactly(5, 6);
        // when
        put("global", "other", 5);
        // then
        assertThat(other.get()).isEqualTo(5);
    }

    @Test
    void shouldFindAVariableWhoseWordsAreApart() {
        Layers layers = SHOP.under(new LocalLayer(Map.of("main.max.size", "7", "main.timeout", "7s"), true));
        put("prod", "main.maxSize", 2);
        assertThat(hub.bind(layers, "main", Binder.of(Pool.class)).get())
                .isEqualTo(new Pool(7, Duration.ofSeconds(7), false));
        assertThat(hub.setting(layers, "main.max-size", INT, 0).get()).isEqualTo(7);
    }

    interface Getters {
        default int getMaxSize() {
            return -1;
        }
    }

    interface Nested {
        Getters getPool();
    }

    @Test
    void shouldPreferAGettersOwnNameInAnyLayerAsKeysComeAndGo() {
        List<List<String>> byRank = List.of(
                List.of("prod", "p.getMaxSize"),
                List.of("global", "p.get-max-size"),
                List.of("prod", "p.max-size"),
                List.of("global", "p.maxSize"));
        Setting<Getters> setting = hub.bind(SHOP, "p", Binder.of(Getters.class));
        BitSet present = new BitSet();
        Random random = new Random(1);
        for (int step = 0; step < 200; step++) {
            int rank = random.nextInt(byRank.size());
            List<String> place = byRank.get(rank);
            present.flip(rank);
            if (present.get(rank)) {
                put(place.get(0), place.get(1), rank);
            } else {
                remove(place.get(0), place.get(1));
            }

            assertThat(setting.get().getMaxSize()).as("seed 1, step %d", step).isEqualTo(present.nextSetBit(0));
        }
    }

    /** A rollout takes a node's silence as evidence only for keys that reach a setting. */
    @Test
    void shouldCountAPropertyAsReadOnlyWhileItIs() {
        Setting<Getters> setting = hub.bind(SHOP, "p", Binder.of(Getters.class));
        assertThat(hub.usage().missing("prod")).contains("p.maxsize").doesNotContain("p.getmaxsize");
        assertThat(hub.usage().reaches("prod")).accepts("p.max-size", "p.getMaxSize");

        put("prod", "p.max-size", 1);
        assertThat(hub.usage().missing("prod")).isEmpty();

        put("prod", "p.getMaxSize", 2);
        assertThat(hub.usage().reaches("prod")).accepts("p.getMaxSize").rejects("p.max-size");
        assertThat(setting.get().getMaxSize()).isEqualTo(2);
    }

    @Test
    void shouldFindVariablesForNestedGettersByEitherName() {
        for (String variable : List.of("p.pool.max.size", "p.get.pool.get.max.size")) {
            Layers layers = SHOP.under(new LocalLayer(Map.of(variable, "7"), true));

            assertThat(hub.bind(layers, "p", Binder.of(Nested.class))
                            .get()
                            .getPool()
                            .getMaxSize())
                    .isEqualTo(7);
        }
    }

    private void put(String namespace, Object... keysAndValues) {
        List<Operation> puts = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            puts.add(new Operation.Put(namespace, "" + keysAndValues[i], "" + keysAndValues[i + 1]));
        }
        apply(puts);
    }

    private void remove(String namespace, String... keys) {
        List<Operation> removals = new ArrayList<>();
        for (String key : keys) {
            removals.add(new Operation.Remove(namespace, key));
        }
        apply(removals);
    }

    private void apply(List<Operation> operations) {
        assertThat(replica.offer(history.update(operations.toArray(Operation[]::new))))
                .isEqualTo(ApplyResult.APPLIED);
        for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
            next.run();
        }
    }
}
