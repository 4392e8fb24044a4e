package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.model.ImportMode;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The warning for an override that breaks a parent's schema. */
@Tag("slow")
final class ParentRulesTest {

    private static final String APP = "prod/acme/orders";
    private static final String TOO_LARGE =
            "size in prod/acme/orders breaks a rule of prod, by which it must be at most 50;"
                    + " a parent's schema refuses no override (see confab schema prod)";

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap app = confab.map(APP);

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldWarnOfEveryKindOfWrite() {
        rule("prod", "size", "type=integer max=50");
        long large = app.put("size", "51").join().revision();

        assertThat(warnings(put("size", "52"))).containsExactly(TOO_LARGE);
        assertThat(app.put("size", "53", Duration.ofHours(1)).join().warnings()).containsExactly(TOO_LARGE);
        assertThat(app.importValues(Map.of("size", "54"), ImportMode.REPLACE)
                        .join()
                        .outcome()
                        .warnings())
                .containsExactly(TOO_LARGE);
        assertThat(app.rollback().to(large).commit().join().warnings()).containsExactly(TOO_LARGE);
        assertThat(warnings(put("size", "50"))).isEmpty();
        assertThat(confab.rollout()
                        .put(APP, "size", "55")
                        .steps(Step.parse("1"))
                        .preview()
                        .plan())
                .contains("warning: " + TOO_LARGE);
        assertThat(warnings(put("size", "56").effectiveAt(Instant.now().plusSeconds(3600))))
                .containsExactly(TOO_LARGE);
    }

    @Test
    void shouldCompareWithTheInheritedValue() {
        confab.map("prod").put("max-size", "10").join();
        rule("prod", "rule:sizes", "min-size <= max-size");
        rule("prod", "max-size", "required");

        assertThat(warnings(put("min-size", "20"))).singleElement().asString().contains("<= max-size");
        assertThat(warnings(put("maxSize", "30"))).isEmpty();
        assertThat(warnings(put("min-size", "25"))).isEmpty();
        assertThat(warnings(confab.transaction().remove(APP, "maxSize"))).hasSize(1);
        assertThat(warnings(confab.transaction().remove(APP, "min-size"))).isEmpty();
    }

    @Test
    void shouldQuoteNoSecretAndStayShort() {
        rule("global", "password", "one-of=hunter2,hunter3");
        rule("global", "n.*", "type=integer");
        Transaction many = confab.transaction();
        for (int i = 0; i < 120; i++) {
            many = many.put(APP, "n.k" + i, "x");
        }

        assertThat(warnings(put("password", "hunter4")))
                .singleElement()
                .asString()
                .doesNotContain("hunter");
        assertThat(warnings(many)).hasSize(11).endsWith("and 110 more against the rules of parents");
    }

    @Test
    void shouldWarnOfExactlyWhatTheParentWouldRefuse() {
        confab.transaction()
                .put("prod", "low", "5")
                .put("prod", "high", "40")
                .commit()
                .join();
        rule("prod", "pool-size", "type=integer max=50");
        rule("prod", "name", "regex=[a-z]+");
        rule("prod", "ports[*]", "type=integer");
        rule("prod", "rule:range", "low <= high");
        List<String> keys = List.of("pool-size", "poolSize", "name", "ports[0]", "low", "high", "free");
        List<String> values = List.of("1", "30", "50", "51", "abc", "");
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Transaction parent = confab.transaction();
            Transaction child = confab.transaction();
            for (int i = random.nextInt(3); i >= 0; i--) {
                String key = keys.get(random.nextInt(keys.size()));
                String value = values.get(random.nextInt(values.size()));
                parent = parent.put("prod", key, value);
                child = child.put("prod/app" + seed, key, value);
            }

            assertThat(warnings(child).isEmpty())
                    .as("seed " + seed)
                    .isEqualTo(parent.dryRun().isAccepted());
        }
    }

    private void rule(String namespace, String target, String text) {
        confab.schema(namespace).set(Rule.parse(target, text)).join();
    }

    private Transaction put(String key, String value) {
        return confab.transaction().put(APP, key, value);
    }

    /** Commits it, and checks that its dry run has foreseen the warnings. */
    private static List<String> warnings(Transaction write) {
        List<String> foreseen = write.dryRun().warnings();
        assertThat(write.commit().join().warnings()).isEqualTo(foreseen);
        return foreseen;
    }
}
