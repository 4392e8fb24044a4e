package dev.confab;

import static dev.confab.Verdicts.warnings;
import static dev.confab.Verdicts.warningsIfForced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.model.ImportMode;
import dev.confab.model.Pending;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.testing.TestSealKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings for keys that a schedule will overwrite, or that a sealed value hides. */
@Tag("slow")
final class ScheduleAndPlaintextWarningsTest {

    private static final String APP = "prod/orders";
    private static final String SECRETS = APP + "/secrets";

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap app = confab.map(APP);

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldNameTheScheduleOfAKeyUntilItIsCancelled() {
        Pending sale = schedule(put("limit", "500").as("bob"), 1);
        String warning = "scheduled change " + sale.id() + " of bob is due to overwrite limit in prod/orders at "
                + sale.due() + "; to drop all of it, run confab pending cancel " + sale.id();

        assertThat(warnings(put("limit", "0"))).containsExactly(warning);
        assertThat(warnings(put("limit", "0").onlyIfChanged())).containsExactly(warning);
        assertThat(warnings(confab.transaction().remove(APP, "limit"))).containsExactly(warning);
        assertThat(warnings(put("size", "1").put("prod", "limit", "1"))).isEmpty();
        confab.cancel(sale).join();
        assertThat(warnings(put("limit", "0"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "max-size, 1, maxSize, max-size",
        "max-size, , max-size, max-size",
        "max-size, , maxSize, ",
        "hosts[..], , hosts[1], hosts",
        "hosts[1], x, hosts[0], hosts[1]",
        "hosts[1], x, hosts[..], hosts[1]",
        "hosts, x, hosts[1], hosts",
        "errors[404], x, errors[500], ",
    })
    void shouldCountTheListOfAKeyAndItsSpellings(String scheduled, String value, String written, String named) {
        app.list("hosts").put(List.of("a", "b")).join();
        Transaction change = value == null ? confab.transaction().remove(APP, scheduled) : put(scheduled, value);
        Transaction write = written.endsWith("[..]") ? confab.transaction().remove(APP, written) : put(written, "y");
        schedule(change.force(), 1); // some rows break the list

        List<String> found = warnings(write.force()).stream()
                .filter(warning -> warning.startsWith("scheduled change"))
                .map(warning -> warning.replaceAll(".* overwrite (.*) in .*", "$1"))
                .toList();

        assertThat(found).isEqualTo(named == null ? List.of() : List.of(named));
    }

    @Test
    void shouldGiveOneLineForManyKeysAndSchedules() {
        Transaction many = confab.transaction();
        Transaction fix = confab.transaction();
        IntStream.range(0, 50).forEach(i -> List.of(many, fix).forEach(each -> each.put(APP, "key" + i, "1")));
        schedule(put("key7", "2"), 3);
        Pending first = schedule(many, 1);
        schedule(put("key8", "2"), 2);

        assertThat(warnings(fix)).singleElement().asString().contains(first.id(), "and 45 more in", "2 more after it");
    }

    @Test
    void shouldWarnAScheduleOfOthersButNotOfItself() {
        assertThat(warnings(put("limit", "1").effectiveAt(inHours(1)))).isEmpty();
        String first = confab.pending().get(0).id();

        assertThat(warnings(put("limit", "2").effectiveAt(inHours(2))))
                .singleElement()
                .asString()
                .contains(first)
                .doesNotContain("more");
    }

    @Test
    void shouldWarnImportsAndRollbacks() {
        long good = app.put("size", "1").join().revision();
        app.put("size", "2").join();
        schedule(put("limit", "500"), 1);

        assertThat(app.dryRunImport(Map.of("size", "3"), ImportMode.MERGE).warnings())
                .isEmpty();
        assertThat(app.dryRunImport(Map.of("size", "3"), ImportMode.REPLACE).warnings())
                .hasSize(1);
        assertThat(app.importValues(Map.of("limit", "3"), ImportMode.MERGE)
                        .join()
                        .outcome()
                        .warnings())
                .hasSize(1);
        assertThat(confab.rollback().keys(APP, "size").to(good).dryRun().warnings())
                .isEmpty();
        assertThat(confab.rollback().namespace(APP).to(good).commit().join().warnings())
                .hasSize(1);
    }

    @Test
    void shouldWarnARollbackOnlyOfTheKeysThatItChanges() {
        long good = put("size", "1").put(APP, "limit", "1").commit().join().revision();
        app.put("size", "2").join();
        schedule(put("limit", "500").put(APP, "later", "1"), 1);
        Rollback whole = confab.rollback().namespace(APP).to(good);
        Rollback some = confab.rollback().keys(APP, "size", "limit").to(good);

        assertThat(whole.dryRun().warnings()).isEmpty();
        assertThat(some.dryRun().warnings()).isEmpty();
        app.put("limit", "2").join();
        assertThat(some.dryRun().warnings()).singleElement().asString().contains("overwrite limit in");
        assertThat(whole.commit().join().warnings()).singleElement().asString().contains("overwrite limit in");
    }

    @Test
    void shouldWarnARolloutAndItsPromotion() {
        Pending sale = schedule(put("limit", "500"), 1);
        Rollout rollout = confab.rollout()
                .put(APP, "limit", "2")
                .to(Audience.requests())
                .steps(Step.parse("10%"))
                .paused();

        assertThat(rollout.preview().plan())
                .filteredOn(line -> line.contains(sale.id()))
                .singleElement()
                .asString()
                .startsWith("warning: ")
                .contains("can abort this rollout");
        RolloutControl control = confab.rollout(rollout.start().join());
        assertThat(control.resume().join().warnings()).isEmpty();
        assertThat(control.promote().join().warnings())
                .singleElement()
                .asString()
                .contains(sale.id());
    }

    @Test
    void shouldRefusePlaintextDirectlyBelowASealedValue() {
        confab.transaction()
                .put("prod", "size", "1")
                .put("prod/order", "size", "1")
                .commit()
                .join();
        confab.sealing(SECRETS).to(TestSealKey.generate().publicKey()).join();
        confab.transaction()
                .put(SECRETS, "db.pass-word", "old")
                .put(SECRETS, "token", "old")
                .putList(SECRETS, "keys", List.of("a"))
                .commit()
                .join();

        assertThat(warningsIfForced(
                        "plaintext",
                        put("db.passWord", "hunter2")
                                .put(APP, "token", "hunter2")
                                .put(APP, "size", "1")
                                .putList(APP, "keys", List.of("a", "b"))))
                .singleElement()
                .asString()
                .startsWith("the plaintext of db.passWord, keys, token in prod/orders is hidden by a sealed value in "
                        + SECRETS)
                .doesNotContain("hunter2");
        assertThat(warningsIfForced("plaintext", put("token", "later").effectiveAt(inHours(1))))
                .hasSize(1);
        confab.cancel(confab.pending().get(0)).join();
        assertThat(warnings(confab.transaction().remove(APP, "token").put(SECRETS, "token", "new")))
                .isEmpty();
        assertThat(warnings(
                        confab.transaction().put("prod", "keys", "a default").put("prod/order", "token", "1")))
                .isEmpty();
        assertThat(warnings(put("token", "no secret").remove(SECRETS, "token"))).isEmpty();
    }

    private Transaction put(String key, String value) {
        return confab.transaction().put(APP, key, value);
    }

    private Pending schedule(Transaction change, int hours) {
        change.effectiveAt(inHours(hours)).commit().join();
        return confab.pending().stream()
                .max(Comparator.comparingLong(Pending::revision))
                .orElseThrow();
    }

    private static Instant inHours(int hours) {
        return Instant.now().plus(Duration.ofHours(hours));
    }
}
