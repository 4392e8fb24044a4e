package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.usage.HidingSurvey.Finding;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node has a second to name its hidden keys, and checks no write meanwhile. */
@Tag("slow")
final class HiddenKeysSizeTest {

    private static final int KEYS = 15_000;
    private static final int TENANTS = 1_000;

    @ParameterizedTest
    @ValueSource(strings = {"maxSize#", "item.#.maxSize"})
    void shouldAnswerForManyNewKeysBelowManyViews(String form) {
        List<String> keys = IntStream.range(0, KEYS)
                .mapToObj(i -> form.replace("#", Integer.toString(i)))
                .toList();
        try (Confab confab = Confab.startInMemory()) {
            Transaction tenants = confab.transaction();
            for (int i = 0; i < TENANTS; i++) {
                tenants.put("shop/tenant" + i, keys.get(i), "2");
            }
            tenants.commit().join();
            List<LayeredMap> views = IntStream.range(0, TENANTS)
                    .mapToObj(i -> confab.layered("shop", "tenant" + i))
                    .toList();

            // A busy machine may miss the second once. A node that takes many seconds misses it each time.
            List<Finding> findings = List.of();
            for (int i = 0; i < 4 && findings.isEmpty(); i++) {
                findings = NodeAccess.CONFAB
                        .get()
                        .node(confab)
                        .surveys()
                        .hiddenKeys(Map.of("shop", keys), client -> true)
                        .join()
                        .findings();
            }

            assertThat(findings)
                    .singleElement()
                    .satisfies(one -> assertThat(one.keys()).hasSameSizeAs(views));
        }
    }
}
