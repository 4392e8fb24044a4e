package dev.confab.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.EntryTable;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.model.VersionedValue;
import dev.confab.testing.CommitHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LayeredViewTest {

    private static final List<String> PATH = List.of("prod/acme/shop", "prod/acme", "prod", "global");

    private final CommitHistory history = CommitHistory.founded();
    private final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    private final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    private final List<Object> held = new ArrayList<>(); // or they would be forgotten
    private final List<LayeredView.Step> steps = new ArrayList<>();

    LayeredViewTest() {
        replica.observe(views);
        views.observe(new LayeredViews.Observer() {
            @Override
            public void onCandidates(LayeredView view, LayeredView.Step step) {
                onJumped(view, step);
            }

            @Override
            public void onApplied(LayeredView view, Commit commit, LayeredView.Step step) {
                steps.add(step);
            }

            @Override
            public void onJumped(LayeredView view, LayeredView.Step step) {
                steps.add(step);
            }
        });
    }

    @Test
    void shouldShowTheValueOfTheHighestLayerThatHasTheKey() {
        // given
        put("global", "a", "1");
        LayeredView view = views.of(new Layers(List.of(new LocalLayer(Map.of("o", "mine"), false)), PATH));
        // when
        put("prod", "a", "2");
        put("prod/acme", "b", "3");
        put("prod/acme/shop", "o", "theirs");
        // then
        assertThat(view.present().values().toMap())
                .containsExactly(entry("a", "2"), entry("b", "3"), entry("o", "mine"));
        assertThat(view.present().layerNameOf("a")).isEqualTo("prod");
        assertThat(view.present().layerNameOf("o")).isEqualTo(Layers.OVERRIDES);
    }

    @Test
    void shouldCallAChangeThatAHigherLayerHidesNone() {
        // given
        put("prod", "a", "1");
        held.add(views.of(new Layers(List.of(new LocalLayer(Map.of("o", "mine"), false)), PATH)));
        // when
        put("global", "a", "2");
        put("prod/acme", "o", "theirs");
        put("elsewhere", "a", "2");
        // then
        assertThat(steps).allSatisfy(step -> assertThat(step.keys()).isEmpty());
        // when
        apply(new Operation.Remove("prod", "a"));
        // then
        assertThat(steps.get(steps.size() - 1).keys()).containsExactly("a");
        assertThat(views.of(new Layers(List.of(new LocalLayer(Map.of("o", "mine"), false)), PATH))
                        .present()
                        .values()
                        .toMap())
                .containsEntry("a", "2");
    }

    @Test
    void shouldShowAllLayersAtOneRevision() {
        // given
        LayeredView view = views.of(new Layers(List.of(), PATH));
        // when
        apply(new Operation.Put("prod", "a", "1"), new Operation.Put("global", "b", "1"));
        // then
        assertThat(steps).hasSize(1);
        assertThat(steps.get(0).keys()).containsExactly("a", "b");
        assertThat(view.present().state()).isSameAs(replica.state());
    }

    /** Proves that following commit by commit leads to what looking at all layers anew would show. */
    @Test
    void shouldShowAfterAnyCommitsWhatTheLayersShow() {
        for (int seed = 1; seed <= 20; seed++) {
            Random random = new Random(seed);
            Layers layers = new Layers(List.of(new LocalLayer(Map.of("key-3", "mine"), false)), PATH);
            LayeredView view = views.of(layers);
            for (int i = 0; i < 200; i++) {
                String namespace = PATH.get(random.nextInt(PATH.size()));
                String key = "key-" + random.nextInt(6);
                if (random.nextInt(3) == 0
                        && history.state().namespace(namespace).get(key).isPresent()) {
                    apply(new Operation.Remove(namespace, key));
                } else {
                    put(namespace, key, "v" + i);
                }
                assertThat(view.present().values().toMap()).as("seed %d", seed).isEqualTo(model(layers));
            }
        }
    }

    /** Proves the same of lists and of keys in several spellings, which no layer has key by key. */
    @Test
    void shouldKeepListsAndSpellingsOfOneLayerThroughAnyCommits() {
        List<String> keys =
                List.of("l", "l[0]", "l[1].a", "l.0", "l.1", "maxSize", "max-size", "maxsize", "a.l[0]", "a.b");
        for (int seed = 1; seed <= 20; seed++) {
            Random random = new Random(seed);
            Layers layers = new Layers(
                    seed % 2 == 0 ? List.of() : List.of(new LocalLayer(Map.of("a.l[1]", "mine"), false)), PATH);
            LayeredView view = views.of(layers);
            for (int i = 0; i < 200; i++) {
                String namespace = PATH.get(random.nextInt(PATH.size()));
                String key = keys.get(random.nextInt(keys.size()));
                if (random.nextBoolean()
                        && history.state().namespace(namespace).get(key).isPresent()) {
                    apply(new Operation.Remove(namespace, key));
                } else {
                    put(namespace, key, "v" + i);
                }
                SortedMap<String, String> expected = grouped(layers);
                assertThat(view.present().values().toMap()).as("seed %d", seed).isEqualTo(expected);
                assertThat(LayeredValues.of(layers, Keyring.EMPTY, replica.state())
                                .values()
                                .toMap())
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void shouldReadTheValueThatCountsInTheSpellingOfAnyLayer() {
        // given
        LayeredView view = views.of(new Layers(List.of(), PATH));
        put("global", "pool.maxSize", "1");
        // when
        put("prod", "pool.max-size", "2");
        // then
        assertThat(view.present().value("pool.maxSize")).isEqualTo("2");
        assertThat(view.present().value("pool.max-size")).isEqualTo("2");
        assertThat(view.present().value("pool.maxsize")).isNull();
        assertThat(view.present().values().toMap()).containsExactly(entry("pool.max-size", "2"));
        assertThat(steps.get(steps.size() - 1).keys()).containsExactly("pool.max-size", "pool.maxSize");
        // when
        apply(new Operation.Remove("prod", "pool.max-size"));
        // then
        assertThat(view.present().value("pool.maxSize")).isEqualTo("1");
        assertThat(view.present().value("pool.max-size")).isNull();
    }

    @Test
    void shouldBeginAnewAfterAJump() {
        // given
        LayeredView view = views.of(new Layers(List.of(), PATH));
        history.update(new Operation.Put("prod", "a", "1"));
        history.update(new Operation.Put("global", "a", "2"));
        // when
        replica.jump(history.state());
        // then
        assertThat(view.present().values().toMap()).containsExactly(entry("a", "1"));
        assertThat(view.present().state()).isSameAs(history.state());
    }

    @Test
    void shouldShowAfterSmallJumpsWhatAFreshViewShowsAndShareTheRest() {
        List<String> keys = List.of("l", "l[0]", "l[1].a", "l.0", "maxSize", "max-size", "a.l[0]", "a.b");
        Layers layers = new Layers(List.of(new LocalLayer(Map.of("a.l[1]", "mine"), false)), PATH);
        history.update(IntStream.range(0, 1_000)
                .mapToObj(i -> new Operation.Put("prod", "key-" + i, ""))
                .toArray(Operation[]::new));
        replica.advance(history.state());
        LayeredView view = views.of(layers);
        Random random = new Random(1);
        for (int jump = 0; jump < 100; jump++) {
            for (int i = 0; i < 3; i++) {
                String namespace = PATH.get(random.nextInt(PATH.size()));
                String key = keys.get(random.nextInt(keys.size()));
                boolean isThere = history.state().namespace(namespace).value(key) != null;
                history.update(
                        isThere && random.nextBoolean()
                                ? new Operation.Remove(namespace, key)
                                : new Operation.Put(namespace, key, jump + "." + i));
            }
            EntryTable before = view.present().values().values();

            replica.advance(history.state());

            LayeredValues fresh = LayeredValues.of(layers, Keyring.EMPTY, replica.state());
            EntryTable after = view.present().values().values();
            assertThat(after.keysDifferingFrom(fresh.values().values())).isEmpty();
            keys.forEach(key -> assertThat(view.present().counting(key)).isEqualTo(fresh.counting(key)));
            assertThat(after.isCloseTo(before)).isTrue();
        }
    }

    /** Proves that whoever is told of one view finds the commit, or the jump, in all others as well. */
    @Test
    void shouldTellNobodyBeforeAllViewsShowTheStep() {
        // given
        List<LayeredView> all = List.of(views.of(Layers.of("prod")), views.of(new Layers(List.of(), PATH)));
        List<State> shown = new ArrayList<>();
        views.observe(new LayeredViews.Observer() {
            @Override
            public void onCandidates(LayeredView view, LayeredView.Step step) {
                onJumped(view, step);
            }

            @Override
            public void onApplied(LayeredView view, Commit commit, LayeredView.Step step) {
                all.forEach(one -> shown.add(one.present().state()));
            }

            @Override
            public void onJumped(LayeredView view, LayeredView.Step step) {
                all.forEach(one -> shown.add(one.present().state()));
            }
        });
        // when
        put("prod", "a", "1");
        // then
        assertThat(shown).hasSize(4).containsOnly(replica.state());
        // when
        shown.clear();
        history.update(new Operation.Put("prod", "a", "2"));
        replica.jump(history.state());
        // then
        assertThat(shown).hasSize(4).containsOnly(replica.state());
    }

    @Test
    void shouldKeepAViewThatAnotherReaderHasMadeMeanwhile() {
        LayeredViews late = new LayeredViews(replica::state, Keyring.EMPTY);
        LayeredView view = late.of(Layers.of("prod"));
        LayeredValues before = view.present();
        put("prod", "a", "1"); // published, but the views have not been notified yet

        assertThat(late.wake(view)).isSameAs(before);
    }

    /** Proves that a commit that comes while a view is made, and so is not told to it, shows in it; also while it catches up. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldMissNoCommitThatComesWhileAViewIsMade(int overtakings) {
        // given
        AtomicInteger looks = new AtomicInteger(-1); // the first only checks for a new node
        LayeredViews overtaken = new LayeredViews(
                () -> {
                    State seen = replica.state();
                    int look = looks.getAndIncrement();
                    if (look >= 0 && look < overtakings) {
                        put("prod", "a", "value-" + look);
                    }
                    return seen;
                },
                Keyring.EMPTY);
        replica.observe(overtaken);
        // when
        LayeredView view = overtaken.of(Layers.of("prod"));
        // then
        assertThat(replica.state().revision()).isEqualTo(1 + overtakings);
        assertThat(view.present().state()).isSameAs(replica.state());
        assertThat(view.present().values()).isSameAs(replica.state().namespace("prod"));
        // when
        put("prod", "a", "later");
        // then
        assertThat(view.present().state()).isSameAs(replica.state());
    }

    @Test
    void shouldReturnTheSameViewForEqualLayers() {
        assertThat(views.of(Layers.of("a"))).isSameAs(views.of(Layers.of("a")));
    }

    /** Proves that layers for each tenant or request neither fail nor cost each commit more and more. */
    @Test
    void shouldKeepAViewUpToDateThatIsTheOldestWhenASecondReaderWakesIt() {
        Queue<Runnable> whileWaking = new ArrayDeque<>();
        LayeredViews busy = new LayeredViews(
                () -> {
                    Optional.ofNullable(whileWaking.poll()).ifPresent(Runnable::run);
                    return replica.state();
                },
                Keyring.EMPTY);
        replica.observe(busy);
        IntConsumer follow = number -> {
            LayeredView view = busy.of(new Layers(List.of(), List.of("n" + number, "global")));
            view.follow();
            held.addAll(List.of(view, view.present()));
        };
        Layers layers = new Layers(List.of(), PATH);
        IntStream.rangeClosed(0, LayeredViews.VIEWS_MAX).forEach(follow);
        whileWaking.add(() -> {});
        whileWaking.add(() -> {
            held.add(busy.of(layers));
            IntStream.range(-30, 0).forEach(follow);
        });

        LayeredView view = busy.of(layers);
        put("global", "a", "1");

        assertThat(view.present().value("a")).isEqualTo("1");
    }

    @Test
    void shouldKeepSoManyViewsUpToDateAndMakeOthersWhenTheyAreRead() {
        // given
        List<LayeredView> all = new ArrayList<>();
        for (int i = 0; i < LayeredViews.VIEWS_MAX + 50; i++) {
            all.add(views.of(new Layers(List.of(new LocalLayer(Map.of("tenant", "" + i), false)), PATH)));
            if (i == 3) {
                all.get(i).follow();
            }
        }
        // when
        put("prod", "a", "1");
        // then
        assertThat(steps).hasSize(LayeredViews.VIEWS_MAX);
        assertThat(steps)
                .extracting(step -> step.after().value("tenant"))
                .contains("3")
                .doesNotContain("2", "4");
        // when
        all.get(3).unfollow();
        // then
        for (int i = 0; i < all.size(); i++) {
            assertThat(all.get(i).present().value("tenant")).isEqualTo("" + i);
            assertThat(all.get(i).present().value("a")).isEqualTo("1");
        }
        // when
        all.clear();
        // then
        await().until(() -> {
            System.gc();
            views.of(Layers.of("a"));
            steps.clear();
            put("prod", "a", "2");
            return steps.size() == 1;
        });
    }

    @Test
    void shouldRefuseLayersThatMakeNoSense() {
        assertThatThrownBy(() -> new Layers(List.of(), List.of())).hasMessageContaining("1 to 16");
        assertThatThrownBy(() -> new Layers(List.of(), List.of("a", "a"))).hasMessageContaining("different");
    }

    private static Map.Entry<String, String> entry(String key, String value) {
        return Map.entry(key, value);
    }

    private SortedMap<String, String> model(Layers layers) {
        SortedMap<String, String> model = new TreeMap<>();
        State state = replica.state();
        for (int i = PATH.size() - 1; i >= 0; i--) {
            state.namespace(PATH.get(i)).forEach((String key, VersionedValue value) -> model.put(key, value.value()));
        }
        layers.overrides().forEach(layer -> model.putAll(layer.namespace().toMap()));
        return model;
    }

    /** All keys at once, by the rule that files and imports follow too. */
    private SortedMap<String, String> grouped(Layers layers) {
        SortedMap<String, String> model = new TreeMap<>();
        List<Namespace> parts = layers.parts(replica.state());
        for (int i = parts.size() - 1; i >= 0; i--) {
            SortedMap<String, String> higher = parts.get(i).toMap();
            model.keySet().removeAll(KeyGroups.hidden(higher.keySet(), model.keySet()));
            model.putAll(higher);
        }
        return model;
    }

    private void put(String namespace, String key, String value) {
        apply(new Operation.Put(namespace, key, value));
    }

    private void apply(Operation... operations) {
        assertThat(replica.offer(history.update(operations))).isEqualTo(ApplyResult.APPLIED);
    }
}
