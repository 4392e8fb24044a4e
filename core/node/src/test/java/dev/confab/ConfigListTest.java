package dev.confab;

import static dev.confab.Verdicts.refusals;
import static dev.confab.Verdicts.warnings;
import static dev.confab.Verdicts.warningsIfForced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.format.ConfigFormat;
import dev.confab.model.ImportMode;
import dev.confab.model.InvalidValueException;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.sealing.SealKey;
import dev.confab.sealing.SealedException;
import dev.confab.settings.Setting;
import dev.confab.testing.Measured;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists through the Java API, also beside seals, schemas and a restore. */
final class ConfigListTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private Confab confab = Confab.startInMemory();

    record Servers(List<String> hosts) {}

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldReadTextsRecordsAndAListInOneText() {
        ConfigMap map = confab.map("app");
        List<Map<String, String>> routes = List.of(Map.of("port", "80", "tags[0]", "a"), Map.of("[a.b]", "c"));
        List<String> twelve = IntStream.range(0, 12).mapToObj(String::valueOf).toList();

        map.list("routes").put(routes).join();
        map.list("numbers").put(twelve).join();
        map.put("text", "a, b\\,c").join();

        assertThat(map.list("routes").records()).isEqualTo(routes);
        assertThat(map.list("routes[0].tags").items()).containsExactly("a");
        assertThat(map.list("numbers").items()).isEqualTo(twelve);
        assertThat(map.list("text").items()).containsExactly("a", "b,c");
        assertThat(map.list("none").items()).isEmpty();
        assertThatThrownBy(map.list("routes")::items).hasMessageContaining("call records()");
        assertThatThrownBy(() -> map.list("bad").put(List.of(1))).hasMessageContaining("bad[0] is not");
    }

    @Test
    void shouldNotSortTheOtherKeysToRemoveAnItem() {
        long few = allocatedByRemoval(confab.map("few"), 500);
        long many = allocatedByRemoval(confab.map("many"), 5_000);

        assertThat(many).isLessThan(few * 3 / 2);
    }

    /** The least of several calls, each of which builds the command on this thread. */
    private static long allocatedByRemoval(ConfigMap map, int keys) {
        Map<String, String> unsorted = new LinkedHashMap<>();
        IntStream.range(0, 6).forEach(i -> unsorted.put("hosts[" + i + "]", "h" + i));
        IntStream.range(0, keys).forEach(i -> unsorted.put("key" + (keys - i), "1"));
        map.importValues(unsorted, ImportMode.REPLACE).join();
        long least = IntStream.range(0, 5)
                .mapToLong(run -> Measured.allocatedBytes(
                        () -> map.list("hosts").removeItem(0).join()))
                .min()
                .orElseThrow();
        assertThat(map.export(ConfigFormat.PROPERTIES).lines()).startsWith("hosts[0]=h5", "key" + keys + "=1");
        return least;
    }

    @Test
    void shouldMoveAnItemWithTheOrderOfItsKeys() {
        ConfigMap map = confab.map("app");
        Map<String, String> values = new LinkedHashMap<>();
        List.of("z", "routes[0].a", "routes[0].b", "routes[1].b", "routes[1].a", "c")
                .forEach(key -> values.put(key, "1"));
        map.importValues(values, ImportMode.REPLACE).join();

        map.list("routes").removeItem(0).join();

        assertThat(map.export(ConfigFormat.PROPERTIES).lines())
                .containsExactly("z=1", "routes[0].b=1", "routes[0].a=1", "c=1");
    }

    @Test
    void shouldRefuseAGapUnlessItIsForced() {
        ConfigList hosts = confab.map("app").list("hosts");
        hosts.put(List.of("a", "b")).join();
        Transaction removal = confab.transaction().remove("app", "hosts[0]");

        assertThat(refusals("broken-list", removal))
                .singleElement()
                .asString()
                .contains("has a gap at hosts[0]", "confab list put app hosts");
        assertThat(hosts.items()).containsExactly("a", "b");

        assertThat(warnings(removal.force())).hasSize(1);
        assertThatThrownBy(hosts::items).hasMessageContaining("has a gap at hosts[0]");
        assertThat(hosts.renumber().join().warnings()).isEmpty();
        assertThat(hosts.items()).containsExactly("b");
        assertThat(hosts.renumber().join()).isInstanceOf(Outcome.Unchanged.class);
    }

    @Test
    void shouldOnlyWarnOfAListThatWasBrokenBefore() {
        confab.map("app").list("hosts").put(List.of("a", "b", "c")).join();
        confab.map("app").force().remove("hosts[1]").join();

        assertThat(warnings(confab.transaction().put("app", "hosts[4]", "e")))
                .singleElement()
                .asString()
                .contains("gap");
    }

    @Test
    void shouldRefuseToRemoveAListAsIfItWereAKey() {
        ConfigList hosts = confab.map("app").list("hosts");
        hosts.put(List.of("a", "b")).join();

        assertThat(warningsIfForced("list-as-key", confab.transaction().remove("app", "hosts")))
                .singleElement()
                .asString()
                .contains("confab list remove app hosts");
        assertThat(hosts.items()).containsExactly("a", "b");
    }

    @Test
    void shouldCountTheWarningsBeyondTheTenth() {
        Map<String, String> values =
                IntStream.range(0, 25).boxed().collect(Collectors.toMap(i -> "list" + i + "[1]", i -> "x"));

        ImportResult result =
                confab.map("app").importValues(values, ImportMode.REPLACE).join();

        assertThat(result.outcome().warnings()).hasSize(11).last().asString().startsWith("and 15 more");
    }

    @Test
    void shouldRemoveAnItemWhileOtherKeysKeepChanging() {
        ConfigMap map = confab.map("app");
        map.list("hosts").put(List.of("a", "b", "c")).join();

        IntStream.range(0, 20).forEach(i -> map.put("counter", "" + i));
        Outcome outcome = map.list("hosts").removeItem(1).join();

        assertThat(outcome).isInstanceOf(Outcome.Committed.class);
        assertThat(map.list("hosts").items()).containsExactly("a", "c");
        assertThatThrownBy(() -> map.list("hosts").removeItem(2)).hasMessageContaining("has no item hosts[2]");
    }

    @Test
    @Tag("slow")
    void shouldTakeTimeInProportionToALargeNamespace() {
        ConfigMap map = confab.map("app");
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < 10_000; i++) {
            values.putAll(Map.of("tenant." + i + ".name", "x", "routes[" + i + "].filters[0]", "y"));
        }

        assertThat(map.importValues(values, ImportMode.MERGE)
                        .thenCompose(imported -> map.list("routes").removeItem(0)))
                .succeedsWithin(TestCluster.PATIENCE)
                .isInstanceOf(Outcome.Committed.class);
        assertThat(map.size()).isEqualTo(values.size() - 1);
    }

    @Test
    void shouldSealMovedItemsAgainOrRefuseWithoutTheKey() {
        SealKey key = TestSealKey.generate().key();
        confab.close();
        confab =
                Confab.start(ConfabOptions.builder().unseal("own", key).build()).awaitReady(TestCluster.PATIENCE);
        for (String prefix : List.of("own", "foreign")) {
            confab.sealing(prefix).to(key.publicKey()).join();
            confab.map(prefix).list("tokens").put(List.of("a", "b", "c")).join();
        }
        ConfigList own = confab.map("own").list("tokens");

        own.removeItem(0).join();
        confab.map("foreign").list("tokens").removeItem(2).join();

        assertThat(own.items()).containsExactly("b", "c");
        assertThatThrownBy(() -> confab.map("foreign").list("tokens").removeItem(0))
                .isInstanceOf(SealedException.class);
        assertThat(confab.map("foreign").size()).isEqualTo(2);

        own.put(List.of("x"), Duration.ofMillis(1)).join();
        await().untilAsserted(() -> assertThat(own.items()).containsExactly("b", "c"));
    }

    @Test
    void shouldResealNoItemOfAListThatIsInARollout() {
        SealKey first = TestSealKey.generate().key();
        SealKey second = TestSealKey.generate().key();
        confab.close();
        confab = Confab.start(ConfabOptions.builder()
                        .unseal("own", first)
                        .unseal("own", second)
                        .build())
                .awaitReady(TestCluster.PATIENCE);
        confab.sealing("own").to(first.publicKey()).join();
        confab.map("own").list("tokens").put(List.of("a")).join();
        String id = confab.rollout()
                .put("own", "tokens[1]", "b")
                .to(Audience.requests())
                .steps(Step.parse("10%"))
                .paused()
                .start()
                .join();
        confab.sealing("own").to(second.publicKey()).join();

        confab.sealing("own").reseal().join();

        assertThat(confab.rollout(id).status().phase().isOpen()).isTrue();
    }

    @Test
    void shouldRefuseWhatBreaksAListNowOrLaterIfARuleSaysSo() {
        ConfigMap map = confab.map("app");
        map.list("hosts").put(List.of("a")).join();
        confab.schema("app").set(Rule.wholeList("*")).join();
        map.put("hosts[1]", "b", HOUR).join();

        assertThatThrownBy(() -> map.put("hosts[2]", "c").join())
                .hasCauseInstanceOf(InvalidValueException.class)
                .hasMessageContaining("when the temporary value app:hosts[1] ends");
        assertThat(map.list("hosts").put(List.of("a", "b", "c")).join()).isInstanceOf(Outcome.Committed.class);

        assertThat(map.put("errors[404]", "missing").join().warnings()).isEmpty();

        confab.map("broken").put("hosts[3]", "x").join();
        assertThatThrownBy(() ->
                        confab.schema("broken").set(Rule.wholeList("hosts")).join())
                .hasCauseInstanceOf(InvalidValueException.class);
    }

    @Test
    void shouldBlameTheKeyThatChanged() {
        ConfigMap map = confab.map("app");
        map.put("hosts", "a,b,c").join();
        Setting<Servers> servers = map.bind("", Servers.class);

        long revision = map.put("hosts[0]", "x").join().revision();

        assertThat(confab.status().rejectedValues())
                .singleElement()
                .matches(rejection -> rejection.key().equals("hosts[0]") && rejection.revision() == revision);
        assertThat(servers.get().hosts()).containsExactly("a", "b", "c");
    }

    @Test
    void shouldNotCallTheRemovalOfAnItemAppliedIfItLeavesAGap() {
        ConfigMap map = confab.map("app");
        map.list("hosts").put(List.of("a", "b")).join();
        Setting<Servers> servers = map.bind("", Servers.class);

        long revision = map.force().remove("hosts[0]").join().revision();

        assertThat(confab.awaitApplied(revision, 1, TestCluster.PATIENCE).join().rejecting())
                .hasSize(1);
        assertThat(servers.get().hosts()).containsExactly("a", "b");
    }

    @Test
    void shouldKeepATemporaryListThroughARestore(@TempDir Path home) {
        confab.map("app").list("hosts").put(List.of("a", "b", "c")).join();
        confab.map("app").list("hosts").put(List.of("x"), HOUR).join();
        confab.backup(home.resolve("backup"));
        confab.close();
        ConfabOptions options =
                ConfabOptions.builder().dataDirectory(home.resolve("data")).build();

        Confab.restore(options, home.resolve("backup"));
        confab = Confab.start(options).awaitReady(TestCluster.PATIENCE);

        assertThat(confab.pending())
                .map(pending -> ((Pending.Expiry) pending).beneath().orElseThrow())
                .containsExactly("a", "b", "c");
    }
}
