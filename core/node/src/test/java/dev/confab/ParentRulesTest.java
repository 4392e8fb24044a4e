package dev.confab;

import static dev.confab.Verdicts.refusals;
import static dev.confab.Verdicts.warnings;
import static dev.confab.Verdicts.warningsIfForced;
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

/** The refusal of an override that breaks a parent's schema. */
@Tag("slow")
final class ParentRulesTest {

    private static final String APP = "prod/acme/orders";
    private static final String TOO_LARGE =
            "size in prod/acme/orders breaks a rule of prod, by which it must be at most 50"
                    + " (see confab schema prod); write a value that fits, or give prod/acme/orders its own rule";
    private static final String CODE = "parent-rule";

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap app = confab.map(APP);

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldRefuseEveryKindOfWrite() {
        rule("prod", "size", "type=integer max=50");
        Rollout rollout = confab.rollout().put(APP, "size", "55").steps(Step.parse("1"));

        assertThat(refusals(CODE, put("size", "52"))).containsExactly(TOO_LARGE);
        refusals(CODE, app.put("size", "53", Duration.ofHours(1)));
        refusals(CODE, app.importValues(Map.of("size", "54"), ImportMode.REPLACE));
        refusals(CODE, rollout.preview().failure().orElseThrow());
        refusals(CODE, rollout.start());
        refusals(CODE, put("size", "56").effectiveAt(Instant.now().plusSeconds(3600)));

        assertThat(app.toMap()).isEmpty();
        assertThat(confab.pending()).isEmpty();
    }

    @Test
    void shouldOnlyWarnIfTheRuleWasBrokenBefore() {
        rule("prod", "size", "type=integer max=50");
        long large = app.force().put("size", "51").join().revision();

        assertThat(warnings(put("size", "52"))).containsExactly(TOO_LARGE);
        assertThat(app.put("size", "53", Duration.ofHours(1)).join().warnings()).containsExactly(TOO_LARGE);
        assertThat(app.importValues(Map.of("size", "54"), ImportMode.REPLACE)
                        .join()
                        .outcome()
                        .warnings())
                .containsExactly(
                        TOO_LARGE,
                        "the temporary value of size in " + APP + " is replaced by what the file says, permanently");
        assertThat(app.rollback().to(large).commit().join().warnings()).containsExactly(TOO_LARGE);
        assertThat(warnings(put("size", "50"))).isEmpty();
        assertThat(confab.rollout()
                        .force()
                        .put(APP, "size", "55")
                        .steps(Step.parse("1"))
                        .preview()
                        .plan())
                .contains("warning: " + TOO_LARGE);
        assertThat(warningsIfForced(
                        CODE, put("size", "56").effectiveAt(Instant.now().plusSeconds(3600))))
                .containsExactly(TOO_LARGE);
    }

    @Test
    void shouldFindTheEarlierValueUnderAnotherSpelling() {
        rule("prod", "pool-size", "type=integer max=50");
        app.force().put("poolSize", "51").join();

        assertThat(warnings(put("pool-size", "52").remove(APP, "poolSize"))).hasSize(1);
    }

    @Test
    void shouldLetANearerRuleReplaceThatOfAParent() {
        rule("global", "size", "type=integer max=5");
        rule("prod", "size", "type=integer max=50");

        assertThat(warnings(put("size", "50"))).isEmpty();
        assertThat(refusals(CODE, put("size", "51"))).containsExactly(TOO_LARGE);

        rule(APP, "size", "type=integer max=500");

        assertThat(warnings(put("size", "51"))).isEmpty();
        refusals(CODE, confab.transaction().put("prod/acme/billing", "size", "51"));
    }

    @Test
    void shouldNotTakeADescriptionForANearerRule() {
        rule("prod", "size", "type=integer max=50");
        confab.schema(APP)
                .set(Rule.of("size").description("The pool's size").build())
                .join();

        assertThat(refusals(CODE, put("size", "51"))).containsExactly(TOO_LARGE);
    }

    @Test
    void shouldCompareWithTheInheritedValue() {
        confab.map("prod").put("max-size", "10").join();
        rule("prod", "rule:sizes", "min-size <= max-size");
        rule("prod", "max-size", "required");

        assertThat(warningsIfForced(CODE, put("min-size", "20")))
                .singleElement()
                .asString()
                .contains("<= max-size");
        assertThat(warnings(put("maxSize", "30"))).isEmpty();
        assertThat(warnings(put("min-size", "25"))).isEmpty();
        assertThat(warningsIfForced(CODE, confab.transaction().remove(APP, "maxSize")))
                .hasSize(1);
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

        assertThat(refusals(CODE, put("password", "hunter4")))
                .singleElement()
                .asString()
                .doesNotContain("hunter");
        assertThat(refusals(CODE, many)).hasSize(11).endsWith("and 110 more");
        assertThat(warnings(many.force())).hasSize(11).endsWith("and 110 more");
    }

    @Test
    void shouldRefuseExactlyWhatTheParentWouldRefuse() {
        confab.transaction()
                .put("prod", "low", "5")
                .put("prod", "high", "40")
                .commit()
                .join();
        rule("prod", "pool-size", "type=integer max=50");
        rule("prod", "name", "regex=[a-z]+");
        rule("prod", "ports[*]", "type=integer");
        rule("prod", "rule:range", "low <= high");
        List<String> keys = List.of("pool-size", "name", "ports[0]", "low", "high", "free");
        List<String> values = List.of("1", "30", "50", "51", "abc", "");
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Transaction parent = confab.transaction();
            Transaction child = confab.transaction();
            String poolSize = random.nextBoolean() ? "pool-size" : "poolSize";
            for (int i = random.nextInt(3); i >= 0; i--) {
                String key = keys.get(random.nextInt(keys.size())).replace("pool-size", poolSize);
                String value = values.get(random.nextInt(values.size()));
                parent = parent.put("prod", key, value);
                child = child.put("prod/app" + seed, key, value);
            }

            boolean fits = parent.dryRun().isAccepted();
            assertThat(child.dryRun().isAccepted()).as("seed " + seed).isEqualTo(fits);
            assertThat((fits ? warnings(child) : warningsIfForced(CODE, child)).isEmpty())
                    .as("seed " + seed)
                    .isEqualTo(fits);
        }
    }

    private void rule(String namespace, String target, String text) {
        confab.schema(namespace).set(Rule.parse(target, text)).join();
    }

    private Transaction put(String key, String value) {
        return confab.transaction().put(APP, key, value);
    }
}
