package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.state.Namespace;
import dev.confab.internal.statuspage.KeyPages.Slice;
import dev.confab.model.VersionedValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Paging, searching and cutting. */
final class ConfigurationReaderTest {

    private static Namespace namespace(Collection<String> keys) {
        Map<String, VersionedValue> values = new HashMap<>();
        keys.forEach(key -> values.put(key, new VersionedValue("value", 1, 1)));
        return Namespace.of(values);
    }

    @Test
    void shouldGiveTheSamePagesAsSortingAndFilteringAllKeys() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        TreeSet<String> keys = new TreeSet<>();
        random.ints(500, 0, 50_000).forEach(number -> keys.add("Key" + Integer.toHexString(number)));
        Namespace namespace = namespace(keys);
        KeyPages pages = new KeyPages();
        for (int i = 0; i < 200; i++) {
            String search = List.of("", "A", "kEY1", "value").get(i % 4);
            List<String> matching = keys.stream()
                    .filter(key -> key.toUpperCase(Locale.ROOT).contains(search.toUpperCase(Locale.ROOT)))
                    .toList();
            Slice slice = new Slice(search, random.nextInt(matching.size() + 5), 1 + random.nextInt(30));

            KeyPages.Page page = pages.page(namespace, slice);

            assertThat(page.matches()).as("seed %d", seed).isEqualTo(matching.size());
            assertThat(page.keys())
                    .as("seed %d", seed)
                    .isEqualTo(matching.stream()
                            .skip(slice.skipped())
                            .limit(slice.size())
                            .toList());
        }
    }

    @Test
    void shouldSearchOnlyNamesBeyondTheLimitOfKeys() {
        Namespace two = namespace(List.of("pool", "url"));

        assertThat(Search.of(List.of("a", "b", "c", "pools"), name -> two, "pool", 4))
                .isEqualTo(new Search(List.of("a", "b", "pools"), 1));
    }

    @Test
    void shouldMaskAPasswordThatEndsBeyondWhatIsShown() {
        for (int length : List.of(100, 10_000)) {
            assertThat(Excerpt.ofValue("url", "redis://app:" + "z".repeat(length) + "@cache", 80))
                    .startsWith("redis://app:<hidden>")
                    .doesNotContain("z");
        }
        assertThat(Excerpt.ofValue("text", "z".repeat(10_000), 2)).isEqualTo("zz… (9998 more characters)");
    }
}
