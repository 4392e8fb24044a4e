package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.rollout.RolloutPhase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for lists, and the advice of each warning about one. */
@Tag("slow")
final class ListCommandsTest {

    private static ShopCluster.Nodes nodes;
    private static Confab node;
    private GitRepository git;

    @BeforeAll
    static void start() {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    @BeforeEach
    void open(@TempDir Path home) {
        git = new GitRepository(home, nodes.urlEnvironment());
    }

    @Test
    void shouldReadReplaceShortenRollBackAndRemoveAList() {
        done("list put life hosts a b c");
        done("label life good");
        done("list remove life hosts --item 0");
        assertThat(done("list get life hosts").out()).isEqualTo("b\nc\n");

        done("list put life hosts --empty");
        assertThat(done("list get life hosts --json").out()).containsPattern("\"items\": ?\\[]");

        done("rollback life --list hosts --to good --yes");
        assertThat(node.map("life").toMap()).containsOnlyKeys("hosts[0]", "hosts[1]", "hosts[2]");

        done("list remove life hosts --yes");
        assertThat(git.run("list get life hosts").exitCode()).isOne();
    }

    @Test
    void shouldNotTakeAnItemInAnotherSpellingForAText() {
        done("list put spelt my-hosts a b");

        assertThat(done("list put spelt myHosts c").err()).doesNotContain("turns the text");
        assertThat(node.map("spelt").toMap()).containsOnlyKeys("myHosts[0]");
    }

    @Test
    void shouldTakeRecordsFromAFileForATimeLaterAndAsARollout() {
        git.write("gateway.yml", "{other: 1, routes: [{port: 80}, {port: 81}]}");
        done("list put records routes --file ~/config/gateway.yml");
        assertThat(done("list get records routes").out()).isEqualTo("routes[0].port=80\nroutes[1].port=81\n");

        String id = done("list put records routes x --steps 10% --requests --paused")
                .out()
                .strip();
        done("rollout promote " + id);
        assertThat(node.map("records").toMap()).isEqualTo(Map.of("routes[0]", "x"));

        done("list put records routes --empty --for 1h");
        done("list remove records routes --at " + Instant.now().plusSeconds(9_000));
        done("list put records routes y --at " + Instant.now().plusSeconds(7_200));
        assertThat(node.pending())
                .filteredOn(one -> one.namespaces().contains("records"))
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "first  | remove first hosts[0]    | has a gap at hosts[0]           | b c",
                "far    | put far hosts[4] e       | has a gap at hosts[3]           | a b c e",
                "text   | put text hosts x,y       | has both hosts and hosts[0]     | a b c",
                "dotted | put dotted hosts.1 x     | has both hosts.1 and hosts[1]   | a b c",
                "later  | put later hosts[4] e --at 2100 | when the scheduled change | a b c",
            })
    void shouldRefuseToBreakAListAndIfForcedNameACommandThatMendsIt(
            String namespace, String write, String defect, String mended) {
        done("list put " + namespace + " hosts a b c");

        Ended broken = refusedAndForced(
                write.replace("2100", Instant.now().plusSeconds(3_600).toString()));
        Ended mending = follow(broken);

        assertThat(broken.err()).contains("warning: the list hosts in " + namespace, defect);
        assertThat(mending.err()).doesNotContain("warning");
        assertThat(node.map(namespace).list("hosts").items()).containsExactly(mended.split(" ", -1));
    }

    @Test
    void shouldRefuseAnItemAfterATemporaryOne() {
        done("list put spare hosts a");
        done("put spare hosts[1] b --for 1h");

        Ended appended = refusedAndForced("put spare hosts[2] c");

        assertThat(appended.err())
                .contains("has a gap at hosts[1] at ", "when the temporary value spare:hosts[1] ends");
        assertThat(follow(appended).err()).doesNotContain("warning");
    }

    @ParameterizedTest
    @ValueSource(strings = {"routes[0].port", "routes[1].port"})
    void shouldWarnOfAnItemThatHidesTheListOfALowerLayer(String key) {
        node.map("layers")
                .list("routes")
                .put(List.of(Map.of("port", "1"), Map.of("port", "2")))
                .join();

        String line = "put layers/app " + key + " 3";
        Ended put = key.contains("[0]") ? done(line) : refusedAndForced(line);
        follow(put);

        assertThat(put.err()).contains("hides all items of the list in layers");
        assertThat(node.map("layers/app").size()).isZero();
    }

    @Test
    void shouldSayThatANameIsAList() {
        done("list put named hosts a b");
        done("label named good");
        done("list put named hosts x y z");

        Ended get = git.run("get named hosts");
        Ended rollback = done("rollback named hosts --to good");
        Ended remove = refused("remove named hosts", "list-as-key");

        assertThat(get.exitCode()).isOne();
        assertThat(follow(get).out()).isEqualTo("x\ny\nz\n");
        assertThat(rollback.out()).doesNotContain("it is so already");
        follow(rollback);
        assertThat(node.map("named").list("hosts").items()).containsExactly("a", "b");
        follow(remove);
        assertThat(node.map("named").size()).isZero();
        assertThat(done("rollback named hosts --to good").err()).contains("--list hosts");
    }

    @Test
    void shouldWarnOfAFileWithAGapInThePlanAndInTheStatus() {
        git.write("file.properties", "hosts[0]=a\n#hosts[1]=b\nhosts[2]=c\nerrors[404]=missing");

        Ended plan = done("plan ~/config --in file --out ~/plan.json");
        Ended apply = done("apply ~/plan.json");

        assertThat(List.of(
                        plan.err(),
                        apply.err(),
                        done("status --check --wait 0s").out()))
                .allMatch(said -> said.contains("the list hosts in file has a gap at hosts[1]"))
                .noneMatch(said -> said.contains("errors"));
    }

    @Test
    void shouldPlanAListAsOneThingBesideARolloutOrATemporaryItem() {
        git.write("merged.yml", "hosts: [a, b]").merge("merged", "");
        String id = done("rollout start merged hosts[2]=c --steps 10% --requests --paused")
                .out()
                .strip();

        git.write("merged.yml", "hosts: [z]").merge("merged", "");
        assertThat(node.rollout(id).status().phase()).isEqualTo(RolloutPhase.ABORTED);

        done("list put merged hosts --empty --for 1h");
        git.merge("merged", "");
        assertThat(node.map("merged").list("hosts").items())
                .as("the file has what comes back")
                .isEmpty();

        git.write("merged.yml", "hosts: [y]").merge("merged", "");
        assertThat(node.map("merged").toMap()).isEqualTo(Map.of("hosts[0]", "y"));
        assertThat(node.pending()).noneMatch(one -> one.namespaces().contains("merged"));
    }

    private Ended done(String line) {
        Ended ended = git.run(line);
        assertThat(ended.exitCode()).as("%s: %s", line, ended.err()).isZero();
        return ended;
    }

    private Ended refused(String line, String code) {
        long revision = node.sync().join();
        Ended ended = git.run(line);
        assertThat(ended.exitCode()).as("%s: %s", line, ended.err()).isEqualTo(ExitCode.REFUSED);
        assertThat(ended.err()).contains("[" + code + "]");
        assertThat(node.sync().join()).isEqualTo(revision);
        return ended;
    }

    private Ended refusedAndForced(String line) {
        refused(line, "broken-list");
        return done(line + " --force");
    }

    /** Runs the last command that a message names. */
    private Ended follow(Ended advised) {
        String text = advised.err().strip().replaceFirst(" \\[[a-z-]+]$", ""); // without a refusal's code
        String command = text.substring(text.lastIndexOf("confab ") + "confab ".length());
        boolean asks = command.startsWith("list remove") || command.startsWith("rollback");
        return done(command.replace("'", "").replace("MOMENT", "good") + (asks ? " --yes" : ""));
    }
}
