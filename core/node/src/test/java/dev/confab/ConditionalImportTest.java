package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.history.Comparison;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An import at the revision of its dry run writes exactly that difference, or nothing. */
final class ConditionalImportTest {

    private static final List<String> KEYS = List.of("a", "b", "c", "hosts[0]");

    @Test
    void shouldWriteTheDifferenceOfItsDryRunOrNothing() {
        try (Confab confab = Confab.startInMemory()) {
            for (int seed = 0; seed < 100; seed++) {
                // given
                Random random = new Random(seed * 7919L);
                ConfigMap map = confab.map("n" + seed);
                map.importValues(values(random), ImportMode.REPLACE).join();
                Map<String, String> values = values(random);
                ImportMode mode = random.nextBoolean() ? ImportMode.MERGE : ImportMode.REPLACE;
                DryRun plan = map.dryRunImport(values, mode);
                boolean isDisturbed = random.nextBoolean();
                (isDisturbed ? map : confab.map("other")).put("hosts[1]", "new").join();
                Map<String, String> before = map.toMap();

                // when
                Outcome outcome =
                        map.importIfRevision(values, mode, plan.revision()).join();

                // then
                Comparison none = Comparison.of("", before, "", before);
                assertThat(outcome instanceof Outcome.Conflict)
                        .as("seed %d", seed)
                        .isEqualTo(isDisturbed);
                assertThat(Comparison.of("", before, "", map.toMap()))
                        .as("seed %d", seed)
                        .usingRecursiveComparison()
                        .ignoringFields("from", "to")
                        .isEqualTo(isDisturbed ? none : plan.differences().getOrDefault(map.name(), none));
            }
        }
    }

    private static Map<String, String> values(Random random) {
        Map<String, String> values = new HashMap<>();
        KEYS.stream().filter(key -> random.nextBoolean()).forEach(key -> values.put(key, "v" + random.nextInt(2)));
        return values;
    }
}
