package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.LocalLayer;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.State;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the processor times of one thread, which other load on the machine hardly changes. */
@Tag("slow")
final class LongListTest {

    private static final int ITEMS = 3_000;
    private static final int FACTOR_MAX = 20;

    private record Shop(List<Integer> list, Map<String, Integer> map, Map<String, List<Integer>> lists) {}

    private final Binder<Shop> shops = Binder.of(Shop.class);

    @ParameterizedTest
    @CsvSource({"list[#], list[#]", "map.#, map.#", "lists.c#.0, lists.c#.1"})
    void shouldBindNumberedKeysAboutAsFastAsNames(String higher, String lower) {
        long byName = nanosToBind("map.c#", "map.c#");

        assertThat(nanosToBind(higher, lower)).isLessThan(FACTOR_MAX * byName);
    }

    private long nanosToBind(String higher, String lower) {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Layers layers = new Layers(List.of(layer(higher), layer(lower)), List.of("empty"));
        EffectiveTexts texts = new EffectiveTexts(LayeredValues.of(layers, Keyring.EMPTY, State.EMPTY));
        BinderResults.bound(shops.bind(texts, "shop"));
        assertThat(texts.read()).hasSize(ITEMS);
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
    }

    private static LocalLayer layer(String key) {
        return new LocalLayer(
                IntStream.range(0, ITEMS)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.toMap(number -> "shop." + key.replace("#", number), number -> number)),
                false);
    }
}
