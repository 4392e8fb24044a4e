package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that would store what their author did not mean are refused, or are not exported. */
@Tag("slow")
final class RefusedInputTest {

    private static final String PRODUCTION = "\n---\nspring.config.activate.on-profile: production\n";

    @TempDir
    private Path home;

    private ShopCluster.Nodes nodes;
    private Confab node;
    private GitRepository git;

    @BeforeEach
    void start() {
        nodes = ShopCluster.Nodes.start(1);
        node = nodes.all().get(0);
        git = new GitRepository(home, nodes.urlEnvironment());
    }

    @AfterEach
    void stop() throws IOException {
        nodes.close();
    }

    @Test
    void shouldRefuseAPlanWithAProfileThatNoFileNames() {
        git.write("prod/a.yml", "host: localhost" + PRODUCTION + "host: db").write("prod/b.yml", "k: 1");

        assertRefused("plan ~/config --profile prodution", "spring.config.activate.on-profile: prodution");
        assertRefused("plan ~/config --profile production,eu", "profile eu, only for production");

        git.write("prod/b.yml", "k: 1\n---\nspring.config.activate.on-profile: eu");
        assertThat(git.run("plan ~/config --profile production,eu").out()).contains("host=db");
    }

    @Test
    void shouldRefuseALargeFileThatIsNoPlanByItsBeginning() {
        git.write("events.json", "{\"events\":[" + "{},".repeat(400_000) + "{}]}");

        assertRefused("apply ~/config/events.json", "it does not begin with the member confabPlan");
    }

    @Test
    void shouldApplyALargePlan() {
        git.write("prod/a.yml", "a: " + "x".repeat(600_000) + "\nb: " + "y".repeat(600_000));
        git.run("plan ~/config --out ~/plan.json");

        Ended applied = git.run("apply ~/plan.json --because test");

        assertThat(applied.exitCode()).as(applied.err()).isZero();
        assertThat(node.map("prod/a").toMap()).containsOnlyKeys("a", "b");
    }

    @Test
    void shouldRefuseAnImportWithAnUnquotedOff() {
        git.write("a.yml", "mode: off\nquoted.enabled: 'off'\nmock:\n  enabled: off\n  isEnabled: No");
        String command = "import prod/a ~/config/a.yml --yes";

        assertRefused(command, "or no of mode (line 1), mock.enabled (line 4), mock.isEnabled (line 5) is");
        assertThat(node.map("prod/a").toMap()).isEmpty();

        git.write("prod.schema", "mock.*: type=string\nmode: type=string");
        Ended rules = git.run("schema set prod ~/config/prod.schema --yes");
        assertThat(rules.exitCode()).as(rules.err()).isZero();
        Ended typed = git.run(command);
        assertThat(typed.exitCode()).as(typed.err()).isZero();
    }

    @Test
    void shouldListTheFindingsOfAFileInADryRun() {
        node.map("prod/a").put("host", "db").join();
        git.write("prod/a.yml", "host: ${HOST:-localhost}\nmode: off\numask: 0640" + PRODUCTION + "host: db");
        String command = "import prod/a ~/config/prod/a.yml --dry-run --json";

        for (String each : List.of(command, command + " --keep-types", "plan ~/config --json")) {
            Ended refused = git.run(each);
            assertThat(refused.exitCode()).isOne();
            assertThat(refused.out())
                    .contains("\"accepted\":false")
                    .containsOnlyOnce("\"code\":\"missing-profile\"")
                    .containsOnlyOnce("\"code\":\"yaml-boolean\"")
                    .containsOnlyOnce("\"code\":\"shell-default\"");

            Ended forced = git.run(each + " --force=missing-profile,yaml-boolean,shell-default");
            assertThat(forced.exitCode()).isZero();
            assertThat(forced.out()).contains("\"code\":\"yaml-number\"");
        }
        assertThat(git.run(command + " --profile prodution").out()).contains("\"code\":\"unknown-profile\"");
        assertThat(node.map("prod/a").toMap()).containsOnlyKeys("host");
    }

    @Test
    void shouldRefuseAFileThatReplacesAKeyByOneWithOtherNumbers() {
        node.map("prod/a").put("ip-1-11", "3").join();
        git.write("prod/a.yml", "ip-11-1: 5");
        String command = "import prod/a ~/config/prod/a.yml --yes";

        for (String each : List.of(command, command + " --keep-types", "plan ~/config")) {
            assertRefused(each, "replaces ip-1-11");
        }
        assertRefused("put prod/a ip_1_11 4", "--force=key-spelling");
        git.run("plan ~/config --out ~/plan.json --force=key-spelling");
        assertRefused("apply ~/plan.json", "--force=key-spelling");
        assertThat(git.run("apply ~/plan.json --force=key-spelling").exitCode()).isZero();
    }

    @Test
    void shouldRefuseAPlanWithAnUnquotedOff() {
        git.write("prod/a.yml", "mock.enabled: off");

        assertRefused("plan ~/config", "a.yml: the unquoted on, off, yes or no of mock.enabled (line 1)");

        git.write("prod/a.schema", "mock.enabled one-of=on,off");
        assertThat(git.run("plan ~/config").exitCode()).isZero();
    }

    @Test
    void shouldNotStopAPipelineAtAWordThatIsStored() {
        git.write("prod/a.yml", "mode: off");
        assertThat(git.run("plan ~/config --out ~/plan.json --force=yaml-boolean")
                        .err())
                .contains("warning", "mode (line 1)");
        assertThat(git.run("apply ~/plan.json").exitCode()).isZero();
        node.map("prod/a").put("mode", "strict", Duration.ofHours(1)).join();

        git.write("prod/a.yml", "mode: off\nsize: 1");

        assertThat(git.merge("prod", "").exitCode()).isZero();
        assertThat(git.run("import prod/a ~/config/prod/a.yml --yes").exitCode())
                .isZero();
    }

    @Test
    void shouldReportAllRefusalsAndWarningsOfAPlanAtOnce() {
        node.map("prod/a").put("host", "db").join();
        git.write("prod/a.yml", "host: localhost\nmode: off\npwd: a${b}" + PRODUCTION + "host: db");

        Ended plan = git.run("plan ~/config --out ~/plan.json");

        assertThat(plan.exitCode()).isOne();
        assertThat(plan.err()).contains("--force=missing-profile,yaml-boolean,placeholder:", "no --profile");
        assertThat(home.resolve("plan.json")).doesNotExist();
        assertThat(git.run("plan ~/config --force=missing-profile,yaml-boolean,placeholder")
                        .exitCode())
                .isZero();
    }

    @Test
    void shouldRefuseAForgottenProfileUnlessTheDefaultIsNamed() {
        node.map("prod/a").put("host", "db").join();
        git.write("prod/a.yml", "host: localhost" + PRODUCTION + "host: db");

        for (String command : List.of("plan ~/config", "import prod/a ~/config/prod/a.yml --dry-run")) {
            assertRefused(command, "--force=missing-profile");
            assertThat(git.run(command + " --profile default").exitCode()).isZero();
            assertRefused(command + " --profile mysql", "--force=unknown-profile");
            assertThat(git.run(command + " --profile mysql --force=unknown-profile")
                            .exitCode())
                    .isZero();
        }
    }

    @Test
    void shouldJudgeSealedValuesAsFarAsItHasTheirKey() {
        TestSealKey key = TestSealKey.generate();
        key.writePrivate(home.resolve("a.key"));
        node.sealing("prod/a").to(key.publicKey()).join();
        String command = "import prod/a ~/config/a.yml --yes";
        git.write("a.yml", "mode: off");

        assertRefused(command, "--force=yaml-boolean");
        assertRefused("seal prod/a --values ~/config/a.yml", "--force=yaml-boolean");
        assertThat(git.run(command + " --force").exitCode()).isZero();
        assertThat(git.run(command).exitCode()).as("it may be unchanged").isZero();

        git.write("a.properties", "host=${HOST:-localhost}");
        assertRefused("seal prod/a --values ~/config/a.properties", "--force=shell-default");

        git.write("a.yml", "mode: on");
        assertRefused(command + " --key-file ~/a.key", "--force=yaml-boolean");
    }

    @Test
    void shouldExportADirectoryWithoutItsTemporaryValues() throws IOException {
        node.map("shop").put("limit", "100").join();
        node.map("shop").put("limit", "0", Duration.ofHours(1)).join();
        node.map("shop").put("banner", "sorry", Duration.ofHours(1)).join();
        node.map("sale").put("banner", "cheap", Duration.ofHours(1)).join();

        Ended export = git.run("export --all ~/copy --format properties");

        assertThat(export.err()).contains("shop:banner is temporary", "leaves it out");
        assertThat(Files.readString(home.resolve("copy/shop.properties"))).isEqualTo("limit=100\n");
        assertThat(home.resolve("copy/sale.properties")).doesNotExist();
    }

    private void assertRefused(String command, String why) {
        Ended ended = git.run(command);
        assertThat(ended.exitCode()).as(ended.err()).isOne();
        assertThat(ended.err()).contains(why);
    }
}
