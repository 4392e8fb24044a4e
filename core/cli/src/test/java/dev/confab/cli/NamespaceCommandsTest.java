package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ConfigMap;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.schema.Rule;
import dev.confab.schema.ValueKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Files, differences and what was. */
@ClassTemplate
@Tag("slow")
final class NamespaceCommandsTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofThreeOrOneBehindUrl();

    @TempDir
    Path home;

    @Test
    void shouldShowAnImportAndWriteItOnlyWhenToldTo() throws IOException {
        // given
        ConfigMap map = shop.map("import/yaml");
        map.put("old", "1").join();
        String file = Files.writeString(home.resolve("application.yml"), """
                checkout: {timeout: 500ms, token: abc}
                ---
                spring.config.activate.on-profile: prod
                checkout.timeout: 300ms
                """).toString();

        // when
        Ended tried = shop.run("import", "import/yaml", file, "--profile", "prod", "--dry-run");
        Ended script = shop.run("import", "import/yaml", file, "--profile", "prod");

        // then
        assertThat(tried.exitCode()).isZero();
        assertThat(tried.out()).endsWith("+checkout.timeout=300ms\n+checkout.token=<hidden>\n");
        assertThat(script.exitCode()).isEqualTo(1);
        assertThat(map.toMap()).containsOnlyKeys("old");

        // when
        Ended merged = shop.run("import", "import/yaml", file, "--profile", "prod", "--yes", "--json");

        // then
        assertThat(merged.out()).startsWith("{\"outcome\":\"committed\",\"revision\":");
        shop.node().sync().join();
        assertThat(map.toMap()).containsOnlyKeys("old", "checkout.timeout", "checkout.token");

        // when
        shop.run("import", "import/yaml", file, "--replace", "--yes", "--profile", "default");

        // then
        shop.node().sync().join();
        assertThat(map.toMap()).containsOnlyKeys("checkout.timeout", "checkout.token");
        assertThat(map.get("checkout.timeout")).contains("500ms");
    }

    @Test
    void shouldSayWhereAFileIsWrong() throws IOException {
        // given
        shop.map("import/bad").put("a", "1").join();
        String file = Files.writeString(home.resolve("bad.json"), "{\"a\": }").toString();

        // when
        Ended bad = shop.run("import", "import/bad", file);
        Ended none = shop.run("import", "import/bad", home.resolve("none.json").toString());

        // then
        assertThat(bad.exitCode()).isEqualTo(1);
        assertThat(bad.err()).contains("bad.json:1:").doesNotContain("\tat ").hasLineCount(1);
        assertThat(none.exitCode()).isEqualTo(1);
        assertThat(none.err()).contains("none.json").hasLineCount(1);
    }

    @Test
    void shouldSayWhichRulesAnImportBreaksBeforeItAsks() throws IOException {
        // given
        Rule number = Rule.of("limit").type(ValueKind.INTEGER).build();
        shop.node().schema("import/rules").set(number).join();
        String file = Files.writeString(home.resolve("rules.properties"), "limit=many\na=1\n")
                .toString();

        // when
        Ended tried = shop.run("import", "import/rules", file, "--dry-run", "--json");
        Ended ended = shop.type("y\n", "import", "import/rules", file);

        // then
        assertThat(tried.exitCode()).isEqualTo(1);
        assertThat(tried.out()).startsWith("{\"accepted\":false,").contains("\"refusal\":\"1 rule is broken");
        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.err())
                .contains("1 rule is broken, nothing was written", "limit")
                .doesNotContain("[y/N]");
        assertThat(shop.map("import/rules").toMap()).isEmpty();
    }

    @Test
    void shouldExportWhatImportReads() {
        // given
        ConfigMap map = shop.map("export/from");
        map.put("servers[0]", "a").join();
        map.put("db.password", "hunter2").join();

        // when
        String yaml = shop.run("export", "export/from", "--format", "yaml").out();
        Ended ended = shop.pipe(yaml, "import", "export/to", "-", "--format", "yaml", "--yes");
        Ended file =
                shop.run("export", "export/from", home.resolve("out.properties").toString());

        // then
        assertThat(ended.exitCode()).isZero();
        shop.node().sync().join();
        assertThat(shop.map("export/to").toMap()).isEqualTo(map.toMap());
        assertThat(file.out()).startsWith("2 keys are in ");
        assertThat(home.resolve("out.properties")).hasContent("db.password=hunter2\nservers[0]=a");
    }

    @Test
    void shouldKeepTheLastExportIfTheNamespaceIsUnknown() throws IOException {
        Path file = Files.writeString(home.resolve("good.yml"), "a: 1");

        Ended ended = shop.run("export", "export/mistyped", file.toString());

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.err()).contains("export/mistyped is unknown").hasLineCount(1);
        assertThat(file).hasContent("a: 1");
    }

    @Test
    void shouldWarnOfAnUnknownNamespaceAndKeepTheExitCode() {
        shop.map("warn/known").put("a", "1").join();

        for (String line : List.of(
                "get warn/unknown --json",
                "diff warn/known --with warn/unknown",
                "remove warn/unknown a",
                "put warn/unknown a 1")) {
            Ended ended = shop.run(line.split(" ", -1));

            assertThat(ended.exitCode()).as(line).isZero();
            assertThat(ended.err())
                    .as(line)
                    .startsWith("warning: the namespace warn/unknown is unknown")
                    .hasLineCount(1);
        }
    }

    @Test
    void shouldRefuseAProfileThatTheFileDoesNotName() {
        // given
        shop.map("warn/profile").put("a", "1").join();
        String file = """
                a: 1
                spring.profiles.group.live: prod
                ---
                spring.config.activate.on-profile: prod & !eu
                a: 2
                """;

        // when
        Ended ended = shop.pipe(file, "import", "warn/profile", "-", "--format=yaml", "--profile=live,eu,prdo");

        // then
        assertThat(ended.exitCode()).isOne();
        assertThat(ended.err())
                .contains("standard input: no document is for the profile prdo, only for eu, live, prod;");
    }

    @Test
    void shouldTellWhatWasBeforeItJoinedAndUndoIt() {
        // given
        ConfigMap map = shop.map("past/one");
        long first = map.because("OPS-70").put("timeout", "500ms").join().revision();
        map.put("limit", "5").join();
        long last = map.as("bob").because("OPS-77").put("timeout", "3ms").join().revision();

        // when
        Ended history = shop.run("history", "past/one", "timeout");
        Ended diff = shop.run("diff", "past/one", String.valueOf(first));

        // then
        assertThat(history.out())
                .containsPattern("REVISION  TIME +AUTHOR  REASON  CHANGE\n" + last
                        + "  +\\S+Z  bob +OPS-77  timeout: 500ms -> 3ms\n" + first
                        + "  +\\S+Z  alice +OPS-70  timeout: 500ms\n");
        assertThat(diff.out()).endsWith("+limit=5\n-timeout=500ms\n+timeout=3ms\n");

        // when
        Ended preview = shop.run("rollback", "past/one", "--to", String.valueOf(first), "--preview");
        Ended script = shop.run("rollback", "past/one", "--to", String.valueOf(first));
        Ended one = shop.run("rollback", "past/one", "timeout", "--to", String.valueOf(first));

        // then
        assertThat(preview.out()).endsWith("-limit=5\n-timeout=3ms\n+timeout=500ms\n");
        assertThat(script.exitCode()).isEqualTo(1);
        assertThat(one.exitCode()).isZero();
        shop.node().sync().join();
        assertThat(map.toMap()).containsEntry("timeout", "500ms").containsEntry("limit", "5");
        assertThat(shop.run("history", "past/one").out()).contains("OPS-77 (undone by ");
        assertThat(shop.run("history").out()).contains("past/one timeout: 3ms -> 500ms");
        assertThat(shop.run("history", "past/one", "--json").out())
                .contains("{\"key\":\"timeout\",\"before\":\"500ms\",\"after\":\"3ms\"}");
    }

    @Test
    void shouldCompareWithALabelATimeAndAnotherNamespace() {
        // given
        ConfigMap map = shop.map("label/one");
        map.put("a", "1").join();

        // when
        Ended given = shop.run("label", "label/one", "release-7");
        Ended twice = shop.run("label", "label/one", "release-7");
        map.put("a", "2").join();

        // then
        assertThat(given.exitCode()).isZero();
        assertThat(twice.exitCode()).isEqualTo(1);
        assertThat(shop.run("label", "label/one").out()).containsPattern("LABEL +REVISION\nrelease-7  \\d+\n");
        assertThat(shop.run("diff", "label/one", "release-7").out()).endsWith("-a=1\n+a=2\n");
        assertThat(shop.run("diff", "label/one", "--with", "label/two").out()).endsWith("-a=2\n");
        assertThat(shop.run("diff", "label/one", "0s ago").out()).isEmpty();
        assertThat(shop.run("diff", "label/one", "release-8").exitCode()).isEqualTo(2);
    }

    @Test
    void shouldWriteABackup() {
        // given
        shop.map("backup/one").put("a", "1").join();
        Path file = home.resolve("shop.backup");

        // when
        Ended ended = shop.run("backup", file.toString());

        // then
        assertThat(ended.out()).matches("revision \\d+ is in .*shop.backup\n");
        assertThat(file).isNotEmptyFile();
    }
}
