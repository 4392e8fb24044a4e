package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.model.VersionedValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

class NamespaceTest {

    @SeededTest(4)
    void shouldApplyOneChangeAsItAppliesSeveral(long seed) {
        // given
        Random random = new Random(seed);
        Namespace single = Namespace.EMPTY;
        Namespace general = Namespace.EMPTY;

        for (int step = 1; step <= 1_000; step++) {
            // when
            Change change = randomChange(random);
            long revision = random.nextInt(200) == 0 ? 1L << 32 | step : 0xFFFF_0000L + step;
            Namespace before = single;
            Contents expectedBefore = Contents.of(general);
            single = single.apply(List.of(change), revision);
            general = general.apply(List.of(change, change), revision);

            // then
            assertThat(Contents.of(single)).as("step %d", step).isEqualTo(Contents.of(general));
            assertThat(Contents.of(before)).as("before step %d", step).isEqualTo(expectedBefore);
        }
    }

    @SeededTest(20)
    void shouldFindTheSpellingsThatAScanFindsInTheSameOrder(long seed) {
        Random random = new Random(seed);
        Namespace namespace = Namespace.EMPTY;
        for (int step = 1; step <= 400; step++) {
            String key = randomSpelling(random);
            Namespace before = namespace;
            namespace = before.apply(List.of(new Change("app", key, step, random.nextInt(4) == 0 ? null : "v")), step);

            for (String asked : List.of(key, KeyGroups.uniform(key), KeyGroups.uniform(randomSpelling(random)))) {
                assertThat(namespace.spellings(asked)).as(asked).isEqualTo(scanned(namespace, asked));
                assertThat(before.spellings(asked)).as(asked).isEqualTo(scanned(before, asked));
            }
        }
        assertThat(namespace.related("ab")).hasSizeGreaterThan(Namespace.SCANNED_KEYS_MAX + 1);
    }

    /** How release 0.6.0 answers. */
    private static List<String> scanned(Namespace namespace, String uniform) {
        return namespace.related(RelatedKeys.rootOfUniform(uniform)).stream()
                .filter(key -> KeyGroups.uniform(key).equals(uniform))
                .toList();
    }

    private static String randomSpelling(Random random) {
        List<String> names = List.of("ab", "ab", "aB", "a-b", "A_B", "[ab]", "c");
        List<String> parts = List.of(".0", "[0]", ".1", "[1]", ".1x", ".x", ".X", "[X.1]", "[[0]]", "[", ".");
        StringBuilder key = new StringBuilder(names.get(random.nextInt(names.size())));
        random.ints(random.nextInt(3), 0, parts.size()).forEach(part -> key.append(parts.get(part)));
        return key.toString();
    }

    /** A few versions do not fit into 32 bits, and values have characters of one to three bytes. */
    private static Change randomChange(Random random) {
        long version = random.nextInt(200) == 0 ? Long.MAX_VALUE - 1 : random.nextInt(100);
        String value = random.nextInt(8) == 0 ? null : "aé€".substring(random.nextInt(4));
        return new Change("app", "key-" + random.nextInt(100), version, value);
    }

    private record Contents(
            Map<String, VersionedValue> values,
            Map<String, Tombstone> tombstones,
            int size,
            long bytes,
            long revision) {

        static Contents of(Namespace namespace) {
            Map<String, VersionedValue> values = new HashMap<>();
            Map<String, Tombstone> tombstones = new HashMap<>();
            namespace.forEach(values::put);
            namespace.tombstones().forEach(tombstones::put);
            return new Contents(values, tombstones, namespace.size(), namespace.bytes(), namespace.revision());
        }
    }
}
