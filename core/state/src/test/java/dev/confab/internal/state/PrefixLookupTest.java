package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PrefixLookupTest {

    @Test
    void shouldFindTheSameKeysByScanningAndBySortedKeysWhileKeysComeAndGo() {
        Random random = new Random(1);
        EntryTable table = EntryTable.EMPTY;
        for (int round = 0; round < 200; round++) {
            VersionedValue value = random.nextInt(4) == 0 ? null : new VersionedValue("v" + round, 1, 1);
            table = table.with(Collections.singletonMap(Integer.toString(random.nextInt(60), 3), value));
            for (int i = 0; i < 2 * KeyLookupCache.SCANS_MAX; i++) {
                String prefix = Integer.toString(random.nextInt(30), 3);
                List<String> found = new ArrayList<>();
                table.forEachWithPrefix(prefix, (key, versioned) -> found.add(key));
                assertThat(found)
                        .containsExactlyInAnyOrderElementsOf(table.sortedKeys().stream()
                                .filter(key -> key.startsWith(prefix))
                                .toList());
            }
        }
    }

    @Test
    void shouldSortOnceForManyLookups() {
        EntryTable table = EntryTable.EMPTY.with(Collections.singletonMap("a", new VersionedValue("v", 1, 1)));
        KeyLookupCache cache = new KeyLookupCache();
        for (int i = 0; i < KeyLookupCache.SCANS_MAX; i++) {
            assertThat(cache.sortedIfAskedOften(table)).isNull();
        }

        assertThat(cache.sortedIfAskedOften(table)).containsExactly("a").isSameAs(cache.sortedIfAskedOften(table));
    }
}
