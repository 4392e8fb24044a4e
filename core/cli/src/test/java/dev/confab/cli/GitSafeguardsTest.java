package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.cli.client.ClusterClient;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.rollout.RolloutNotes;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.ImportMode;
import dev.confab.model.Pending;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Step;
import dev.confab.sealing.PublicSealKey;
import dev.confab.settings.Setting;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After apply the cluster has what the files say or is on its way there, and no safeguard was undone unasked. */
@Tag("slow")
final class GitSafeguardsTest {

    private static final String GRADUALLY = "--steps 10% --requests --paused";

    private ShopCluster.Nodes nodes;
    private Confab node;
    private GitRepository git;

    /** Each test has its own node, because every plan and apply reads all rollouts, also those that earlier tests have ended. */
    @BeforeEach
    void start(@TempDir Path home) {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
        git = new GitRepository(home, nodes.urlEnvironment());
    }

    @AfterEach
    void stop() throws IOException {
        nodes.close();
    }

    @Test
    void shouldNameAScheduleOnceInAPlanAndOnceWhenItIsApplied() {
        node.transaction()
                .put("due/a", "k", "9")
                .effectiveAt(Instant.now().plus(Duration.ofHours(1)))
                .commit()
                .join();
        String cancel = "confab pending cancel " + node.pending().get(0).id();
        git.write("due/a.yml", "k: 1");

        assertThat(git.run("plan ~/config --in due").err()).containsOnlyOnce(cancel);
        assertThat(git.merge("due", "").err()).containsOnlyOnce(cancel);
        assertThat(git.write("due/a.yml", "k: 2").merge("due", GRADUALLY).err()).containsOnlyOnce(cancel);
    }

    @Test
    void shouldAbortTheRolloutOfARevertedFileButOnlyNameAnother() throws IOException {
        git.write("revert/a.yml", "k: 1").write("revert/b.yml", "k: 1").merge("revert", "");
        String planned = git.write("revert/a.yml", "k: 2")
                .write("revert/new.yml", "k: 1")
                .merge("revert", GRADUALLY)
                .out()
                .strip();
        String byHand = rollOut("revert/b", "k", "2");

        Files.delete(git.home().resolve("config/revert/new.yml"));
        Ended check = git.write("revert/a.yml", "k: 1").run("plan ~/config --in revert --check");
        Ended apply = git.merge("revert", "");

        assertThat(check.exitCode()).isOne();
        assertThat(check.err()).contains("apply aborts rollout " + planned, "confab rollout abort " + byHand);
        assertThat(apply.exitCode()).as(apply.err()).isZero();
        assertThat(node.rollout(planned).status().phase()).isEqualTo(RolloutPhase.ABORTED);
        assertThat(node.rollout(byHand).status().phase().isOpen()).isTrue();
        assertThat(git.run("apply ~/plan.json").err()).as("a second run").doesNotContain("aborted rollout");
    }

    @Test
    void shouldStopAPartlyRevertedRolloutAndNotWriteItsRest() {
        git.write("partly.yml", "{a: 1, b: 1}").merge("partly", "");
        String id = git.write("partly.yml", "{a: 2, b: 2}")
                .merge("partly", GRADUALLY)
                .out()
                .strip();

        Ended apply = git.write("partly.yml", "{a: 1, b: 2}").merge("partly", "");

        assertThat(apply.err()).contains("aborted rollout " + id, "partly:b", "--steps");
        assertThat(node.map("partly").get("b")).contains("1");
        assertThat(git.merge("partly", GRADUALLY).exitCode()).isZero();
    }

    @Test
    void shouldRefuseAnAbortedValueUntilItIsForced() {
        git.write("again.yml", "k: 1").merge("again", "");
        String id =
                git.write("again.yml", "k: 0").merge("again", GRADUALLY).out().strip();
        git.run("plan ~/config --out ~/early.json --in again");
        node.rollout(id).abort().join();
        for (int i = 0; i <= Rollouts.ENDED_MAX; i++) {
            node.rollout(rollOut("busy", "k", "" + i)).abort().join();
        }

        assertThat(git.run("apply ~/early.json").err()).contains(id + " has ended after the plan");
        assertThat(git.merge("again", "").err()).contains(id + " was aborted", "again:k", "--force");
        assertThat(node.map("again").get("k")).contains("1");
        git.run("plan ~/config --out ~/late.json --in again");
        assertThat(git.home().resolve("late.json"))
                .as("0.3.0 refuses it")
                .content()
                .startsWith("{\"confabPlan\":2");
        assertThat(git.merge("again", "--force").exitCode()).isZero();
        git.write("again.yml", "k: 1").merge("again", "");
        assertThat(git.write("again.yml", "k: 0").merge("again", "").exitCode())
                .as("it was stable since")
                .isZero();
        assertThat(RolloutNotes.aborted(
                        NodeAccess.CONFAB.get().node(node).replica().state(), "busy"))
                .hasSize(RolloutNotes.ABORTED_MAX);
    }

    @Test
    void shouldKnowTheSafeguardsOnAllPages() {
        git.write("paged/aborted.yml", "k: 1")
                .write("paged/temporary.yml", "k: 1")
                .merge("paged", "");
        node.rollout(rollOut("paged/aborted", "k", "0")).abort().join();
        node.map("paged/temporary").put("k", "incident", Duration.ofHours(1)).join();
        List<String> large = List.of("large/a", "large/b", "large/c");
        List<String> newestFirst = new ArrayList<>();
        for (String namespace : large) {
            String halfAPage = "x".repeat(ClusterClient.PAGE_BYTES / 2);
            node.map(namespace).put("k", halfAPage).join();
            node.map(namespace).put("k", "small", Duration.ofHours(2)).join();
            newestFirst.add(0, rollOut(namespace, "other", halfAPage));
        }

        Ended rollouts = git.run("rollout");
        Ended pending = git.run("pending");
        Ended unchanged = git.merge("paged", "");
        Ended aborted = git.write("paged/aborted.yml", "k: 0").merge("paged", "");

        assertThat(rollouts.out()).containsSubsequence(newestFirst);
        assertThat(pending.out()).containsSubsequence("paged/temporary", "large/a", "large/b", "large/c");
        assertThat(unchanged.exitCode()).as(unchanged.err()).isZero();
        assertThat(node.map("paged/temporary").get("k")).contains("incident");
        assertThat(aborted.err()).contains("was aborted", "paged/aborted:k");
    }

    @Test
    void shouldFailAgainWhileANodeRejectsTheValue() {
        git.write("rejected.yml", "k: 1").merge("rejected", "");
        Setting<Integer> setting = node.map("rejected").setting("k", Integer.class, 0);

        Ended first = git.write("rejected.yml", "k: many").merge("rejected", "--wait");
        Ended second = git.merge("rejected", "--wait");

        assertThat(List.of(first, second))
                .allMatch(ended -> ended.exitCode() == 1 && ended.err().contains("rejects it"));
        assertThat(setting.get()).isOne();
    }

    @Test
    void shouldRefuseSealedTextsThatHaveMoved() throws IOException {
        PublicSealKey key = TestSealKey.generate().publicKey();
        node.sealing("moved").to(key).join();
        String first = "- '" + key.seal("moved/a", "keys[0]", "retired") + "'\n";
        String second = "- '" + key.seal("moved/a", "keys[1]", "current") + "'\n";
        assertThat(git.write("moved/a.yml", "keys:\n" + first + second)
                        .merge("moved", "")
                        .exitCode())
                .isZero();

        Ended shortened = git.write("moved/a.yml", "keys:\n" + second).merge("moved", "");
        Files.delete(git.home().resolve("config/moved/a.yml"));
        Ended renamed = git.write("moved/b.yml", "keys:\n" + first + second).merge("moved/b", "");

        assertThat(List.of(shortened, renamed))
                .allMatch(ended -> ended.exitCode() == 1 && ended.err().contains("is a copy from moved/a keys[1]"));
    }

    @Test
    void shouldSayWhoReplacedTheSealedTextOfAFileAndWhen() {
        PublicSealKey key = TestSealKey.generate().publicKey();
        node.sealing("turned").to(key).join();
        String old = "password: '" + key.seal("turned/a", "password", "first") + "'\n";
        git.write("turned/a.yml", old).merge("turned", "");
        long revision =
                node.as("ann").map("turned/a").put("password", "second").join().revision();
        node.as("bob").map("turned/a").put("password", "third").join();

        assertThat(git.run("plan ~/config --in turned").err())
                .containsPattern("warning: the file of turned/a brings back an earlier secret: its sealed text for"
                        + " password was replaced by ann.* at 20[-0-9T:]+Z, in revision " + revision + ";")
                .contains("confab export turned/a");
        git.write("turned/a.yml", "password: '" + key.seal("turned/a", "password", "fourth") + "'\n");
        assertThat(git.run("plan ~/config --in turned").err()).doesNotContain("earlier secret");
    }

    @Test
    void shouldWarnOfWhatTheFilesMayMeanAndNameAllBadOnes() {
        git.write("global.yml", "k: 1")
                .write("application.yml", "k: 1")
                .write("warned/a.yml", "k: '{cipher}00'\n---\nspring.config.activate.on-profile: production\nj: 2");

        assertThat(git.run("plan ~/config --in warned --profile production").err())
                .contains("global.yml is a layer", "application.yml is named as in Spring Cloud", "does not decrypt");
        assertThat(git.write("warned/b.yml", "k: [")
                        .write("warned/c.json", "{")
                        .merge("warned", "")
                        .err())
                .contains("b.yml", "c.json");
    }

    @Test
    void shouldNameAllKeysThatCannotBeExported() {
        List.of("odd/a", "odd/b")
                .forEach(name -> node.map(name)
                        .importValues(Map.of("spring.config.activate.on-profile", "x", "fine", "1"), ImportMode.MERGE)
                        .join());

        assertThat(git.run("export --all ~/config --in odd").err())
                .contains("on-profile of odd/a", "on-profile of odd/b", "remove this one")
                .doesNotContain("fine");
    }

    @Test
    void shouldExportNamesThatSomeSystemsMergeOrReserve() {
        List.of("x/prod/a", "x/Prod/b", "x/nul")
                .forEach(name -> node.map(name).put("k", name).join());

        Ended export = git.run("export --all ~/config --json");

        assertThat(git.run("plan ~/config --prune --check").exitCode())
                .as(export.err())
                .isZero();
        assertThat(export.err().contains("x/Prod, ")).isEqualTo(export.out().contains("x/Prod/b.yml"));
        assertThat(export.err().contains("x/nul.yml")).isEqualTo(export.out().contains("x/nul.yml"));
    }

    /** The default seed reaches commits, rollouts, aborts, and refusals for an aborted value, a temporary one and an open rollout. */
    @Test
    void shouldKeepTheRuleThroughRandomEvents() {
        long seed = Long.getLong("confab.git.seed", 1);
        Random random = new Random(seed);
        Team team = new Team("random" + seed);
        team.merge(false);
        for (int i = 0; i < 60; i++) {
            String namespace = team.path + "/" + random.nextInt(2);
            String key = "k" + random.nextInt(2);
            String value = "v" + i;
            switch (random.nextInt(9)) {
                case 0, 1, 2 -> {
                    team.files.get(namespace).put(key, value);
                    team.merge(random.nextBoolean());
                }
                case 3, 4 -> {
                    team.files.get(namespace).put(key, team.lasting(namespace).get(key));
                    team.merge(random.nextInt(4) == 0);
                }
                case 5 ->
                    team.open()
                            .findFirst()
                            .ifPresent(open -> (random.nextBoolean()
                                            ? node.rollout(open.id()).abort()
                                            : node.rollout(open.id()).promote())
                                    .join());
                case 6 ->
                    node.map(namespace).put(key, value, Duration.ofHours(1)).join();
                case 7 ->
                    node.transaction()
                            .put(namespace, key, value)
                            .effectiveAt(Instant.now().plus(Duration.ofHours(1)))
                            .commit()
                            .join();
                default -> {
                    team.files.replaceAll((name, any) -> team.lasting(name));
                    team.merge(false);
                }
            }
        }
        assertThat(team.successes).isGreaterThan(10);
    }

    /** Two files, and what the rule says about each of their merges. Each new value is unique. */
    private final class Team {

        final String path;
        final Map<String, Map<String, String>> files = new TreeMap<>();
        final Set<String> rolledOut = new HashSet<>();
        int successes;

        Team(String path) {
            this.path = path;
            List.of("/0", "/1")
                    .forEach(name -> files.put(path + name, new TreeMap<>(Map.of("k0", "first", "k1", "first"))));
        }

        void merge(boolean isGradual) {
            files.forEach((namespace, values) -> git.write(namespace + ".yml", ConfigFormat.YAML.render(values)));
            Map<String, Map<String, String>> before =
                    files.keySet().stream().collect(Collectors.toMap(name -> name, this::lasting));
            List<Pending> kept = node.pending().stream()
                    .filter(one -> !(one instanceof Pending.Expiry expiry)
                            || !files.containsKey(expiry.namespace())
                            || expiry.beneath()
                                    .orElse("")
                                    .equals(files.get(expiry.namespace()).get(expiry.key())))
                    .toList();

            Ended ended = git.merge(path, isGradual ? GRADUALLY : "");

            successes += ended.exitCode() == 0 ? 1 : 0;
            assertThat(node.pending()).as("temporary values and schedules stay").containsAll(kept);
            files.forEach((namespace, wanted) -> {
                Map<String, String> coming = lasting(namespace);
                assertThat(coming.values())
                        .as("no candidate goes to everybody")
                        .allMatch(value -> !rolledOut.contains(value)
                                || before.get(namespace).containsValue(value));
                if (ended.exitCode() == 0) {
                    open().flatMap(one -> Stream.ofNullable(one.changes().get(namespace)))
                            .forEach(changes -> changes.changed().forEach((key, values) -> {
                                coming.put(key, values.after());
                                rolledOut.add(values.after());
                            }));
                }
                assertThat(coming)
                        .as(ended.toString())
                        .isEqualTo(ended.exitCode() == 0 ? wanted : before.get(namespace));
            });
        }

        /** The values once the temporary ones have ended. */
        Map<String, String> lasting(String namespace) {
            Map<String, String> values = new TreeMap<>(node.map(namespace).toMap());
            for (Pending one : node.pending()) {
                if (one instanceof Pending.Expiry expiry && expiry.namespace().equals(namespace)) {
                    values.put(expiry.key(), expiry.beneath().orElseThrow());
                }
            }
            return values;
        }

        Stream<RolloutStatus> open() {
            return node.rollouts().stream()
                    .filter(one -> one.phase().isOpen() && files.keySet().containsAll(one.namespaces()));
        }
    }

    private String rollOut(String namespace, String key, String value) {
        return node.rollout()
                .put(namespace, key, value)
                .to(Audience.requests())
                .steps(Step.percent(10))
                .paused()
                .start()
                .join();
    }
}
