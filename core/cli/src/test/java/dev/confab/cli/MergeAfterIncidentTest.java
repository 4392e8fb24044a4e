package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.cli.client.ClusterClient;
import dev.confab.sealing.PublicSealKey;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A merge does not bring back what a rollback, an undo or a flag off took away. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MergeAfterIncidentTest {

    private ShopCluster.Nodes nodes;
    private Confab node;
    private GitRepository git;
    private String name;
    private int count;

    @BeforeAll
    void start() {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
    }

    @BeforeEach
    void newRepository(@TempDir Path home) {
        git = new GitRepository(home, nodes.urlEnvironment());
        name = "shop" + count++;
    }

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    @Test
    void shouldLeaveAllThatARollbackTookAndApplyTheRest() {
        mergeAndRollBack("{z: 1, gone: 1, a: 1}", "{z: 2, a: 1, added: 2}");
        assertThat(git.run("apply ~/plan.json").err()).as("the old plan").contains("conflict");

        Ended check = plan("--check --json");
        merge("{z: 2, a: 3, added: 2, b: 3}");

        assertThat(check.exitCode()).isOne();
        assertThat(check.out())
                .contains("\"leftRolledBack\":[\"%1$s:added\",\"%1$s:gone\",\"%1$s:z\"]".formatted(name));
        assertThat(values()).isEqualTo(Map.of("z", "1", "gone", "1", "a", "3", "b", "3"));
        assertThat(plan("").err())
                .contains("the rollback by", "changed added, gone, z in " + name, "--force=emergency-step");
        assertThat(plan("").out()).isEqualTo("0 changes\n");
        git.write(name + ".yml", "{z: 1, gone: 1, a: 3, b: 3}");
        assertThat(plan("--check").exitCode())
                .as("the order too is that of the file")
                .isZero();
    }

    @Test
    void shouldRefuseAMixtureUntilItIsForced() {
        mergeAndRollBack("{a: 1, b: 1}", "{a: 2, b: 2}");

        Ended mixed = git.write(name + ".yml", "{a: 2, b: 3}").merge(name, "");

        assertThat(mixed.exitCode()).isOne();
        assertThat(mixed.err()).contains("for a, but not for b", "--force");
        assertThat(git.home().resolve("plan.json")).doesNotExist();
        force("");
        assertThat(values()).isEqualTo(Map.of("a", "2", "b", "3"));
    }

    @Test
    void shouldForgetAValueOnlyWhenItIsWrittenPermanently() {
        mergeAndRollBack("a: 1", "a: 2");
        succeed("put " + name + " a 2 --for 1h");
        succeed("put " + name + " a 3");

        merge("a: 2");
        assertThat(values()).containsEntry("a", "3");

        force("");
        merge("a: 4");
        merge("a: 2");
        assertThat(values()).containsEntry("a", "2");
    }

    @Test
    void shouldCountAListAsOneValue() {
        mergeAndRollBack("hosts: [a, b]", "hosts: [x, b, y]");

        merge("{hosts: [x, b, y], k: 1}");
        assertThat(values()).isEqualTo(Map.of("hosts[0]", "a", "hosts[1]", "b", "k", "1"));

        merge("{hosts: [x, c, y], k: 1}");
        assertThat(values()).isEqualTo(Map.of("hosts[0]", "x", "hosts[1]", "c", "hosts[2]", "y", "k", "1"));
    }

    @Test
    void shouldFindARollbackBehindManyCommitsAndAnotherRollback() throws Exception {
        merge("{a: 1, b: 1}");
        long good = revision();
        merge("{a: 2, b: 2}");
        succeed("rollback " + name + " a --yes --to " + good);
        succeed("rollback " + name + " b --yes --to " + good);
        for (int i = 0; i < 120; i++) {
            node.map(name)
                    .put("busy", i + "x".repeat(ClusterClient.PAGE_BYTES / 100))
                    .join();
        }

        assertThat(post("plans", "{\"values\":{\"" + name + "\":{\"a\":\"2\",\"b\":\"2\"}}}"))
                .contains("\"leftRolledBack\":[\"%1$s:b\",\"%1$s:a\"]".formatted(name));
        merge("{a: 2, b: 2}");
        assertThat(values()).isEqualTo(Map.of("a", "1", "b", "1"));
    }

    @Test
    void shouldLeaveWhatTheConsoleUndidAndTheNamespaceThatItRestored() throws Exception {
        git.write(name + "/old.yml", "k: 1");
        merge("a: 1");
        Files.delete(git.home().resolve("config/" + name + "/old.yml"));
        git.write(name + ".yml", "a: 2");
        plan("--prune --out ~/plan.json");
        succeed("apply ~/plan.json");
        post("reverts/" + name + "?revision=" + revision(), "");

        plan("--prune --out ~/plan.json");
        succeed("apply ~/plan.json");

        assertThat(values()).containsEntry("a", "1");
        assertThat(node.map(name + "/old").get("k")).contains("1");
    }

    @Test
    void shouldRollOutOnlyTheRestAndLeaveAForcedValueToItsRollout() {
        mergeAndRollBack("{a: 1, b: 1}", "{a: 2, b: 1}");
        String steps = "--steps 10% --requests --paused";

        String rest = git.write(name + ".yml", "{a: 2, b: 2}")
                .merge(name, steps)
                .out()
                .strip();
        node.rollout(rest).promote().join();
        assertThat(values()).isEqualTo(Map.of("a", "1", "b", "2"));

        String forced = force(steps).out().strip();
        assertThat(plan("").err()).contains("left to rollout " + forced).doesNotContain("the rollback by");
    }

    @Test
    void shouldLeaveSealedValuesAndASealedFlag() {
        PublicSealKey key = TestSealKey.generate().publicKey();
        node.sealing(name).to(key).join();
        String flag = "flags.x: '" + key.seal(name, "flags.x", "true") + "'\n";
        String bad = flag + "k: '" + key.seal(name, "k", "bad") + "'\n";
        mergeAndRollBack(flag + "k: '" + key.seal(name, "k", "good") + "'\n", bad);
        succeed("flag off " + name + " x");

        assertThat(plan("--json").out())
                .contains("\"leftOff\":[\"" + name + ":flags.x\"]", "\"leftRolledBack\":[\"" + name + ":k\"]");
    }

    @Test
    void shouldLeaveAPlainFlagOffUntilItIsSwitchedOn() {
        merge("{flags.x: true, k: 1}");
        succeed("flag off " + name + " x --because INC-9");

        merge("{flags.x: true, k: 2}");

        assertThat(values()).isEqualTo(Map.of("flags.x", "false", "k", "2"));
        assertThat(plan("--check").exitCode()).isOne();
        assertThat(succeed("history " + name).out()).contains("INC-9 (flag off)");
        succeed("flag on " + name + " x");
        assertThat(plan("--check").exitCode()).isZero();
    }

    @Test
    void shouldLetTheFilesSwitchAFlagOffAndOn() {
        merge("flags.x: true");
        merge("flags.x: false");
        merge("flags.x: true");

        assertThat(values()).containsEntry("flags.x", "true");
    }

    @Test
    void shouldKeepTheFalseOfAnInheritedFlag() {
        node.map("global").put("flags.inherited", "true").join();
        merge("k: 1");
        succeed("flag off " + name + " inherited");

        merge("k: 2");

        assertThat(values()).isEqualTo(Map.of("flags.inherited", "false", "k", "2"));
    }

    @Test
    void shouldLeaveAFlagOffThatWasFirstOffForAWhile() {
        merge("flags.x: true");
        succeed("flag off " + name + " x --for 1h");
        succeed("flag off " + name + " x");

        merge("{flags.x: true, k: 1}");

        assertThat(values()).containsEntry("flags.x", "false");
    }

    @Test
    void shouldNotTakeTheExpiryOfAFlagOffForAStep() {
        merge("flags.x: true");
        git.run("flag off " + name + " x --for 1s");
        Awaitility.await().atMost(ShopCluster.PATIENCE).until(() -> "true".equals(values().get("flags.x")));
        assertThat(succeed("history " + name).out()).contains("expired");

        merge("flags.x: false");

        assertThat(values()).containsEntry("flags.x", "false");
    }

    @Test
    void shouldSwitchFlagsOnIfForced() {
        merge("{flags.plain: true, flags.rules: 'true for 10%; false'}");
        succeed("flag off " + name + " plain");
        succeed("flag off " + name + " rules");

        force("");

        assertThat(values()).isEqualTo(Map.of("flags.plain", "true", "flags.rules", "true for 10%; false"));
    }

    @Test
    void shouldRefuseAPlanThatBreaksAFlagAsItsWriteIsUnlessForced() {
        merge("flags.x: true");
        git.write(name + ".yml", "flags.x: flase");

        Ended refused = plan("--out ~/plan.json");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("flags.x", "--force");
        assertThat(git.home().resolve("plan.json")).doesNotExist();

        assertThat(plan("--json").out()).contains("\"code\":\"flag-type\"");

        assertThat(plan("--force --out ~/plan.json").exitCode()).isZero();
        assertThat(git.run("apply ~/plan.json").exitCode()).isOne();
        assertThat(git.run("apply ~/plan.json --steps 10% --requests --paused").exitCode())
                .isOne();
        node.rollout(succeed("apply ~/plan.json --force --steps 10% --requests --paused")
                        .out()
                        .strip())
                .abort()
                .join();
        force("--force");
        assertThat(values()).containsEntry("flags.x", "flase");
        assertThat(succeed("history " + name).out()).contains("(forced)");
    }

    private void mergeAndRollBack(String good, String bad) {
        merge(good);
        long before = revision();
        merge(bad);
        succeed("rollback " + name + " --yes --to " + before);
    }

    private void merge(String file) {
        Ended ended = git.write(name + ".yml", file).merge(name, "");
        assertThat(ended.exitCode()).as(ended.err()).isZero();
    }

    private Ended force(String options) {
        succeed("plan ~/config --force --out ~/plan.json --in " + name);
        return succeed("apply ~/plan.json " + options);
    }

    private Ended plan(String options) {
        return git.run("plan ~/config --in " + name + " " + options);
    }

    private Ended succeed(String line) {
        Ended ended = git.run(line);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended;
    }

    private String post(String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(git.environment().get("CONFAB_URL") + "/v1/" + path))
                .header(
                        "Authorization",
                        "Bearer "
                                + Files.readString(Path.of(git.environment().get("CONFAB_TOKEN_FILE")))
                                        .strip())
                .header("Content-Type", "application/json")
                .timeout(ShopCluster.PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    private long revision() {
        return node.sync().join();
    }

    private Map<String, String> values() {
        return node.map(name).toMap();
    }
}
