package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelpTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get",
                "put",
                "remove",
                "import",
                "export",
                "plan",
                "apply",
                "history",
                "diff",
                "rollback",
                "rollout",
                "label",
                "pending",
                "watch",
                "status",
                "access",
                "seal",
                "sealing",
                "node",
                "backup",
                "explain",
                "find",
                "schema",
                "restore",
                "recover",
                "promote",
                "demote",
                "transfer-leadership",
                "upgrade-rules"
            })
    void shouldExplainEachCommandWithAnExample(String command) {
        Ended ended = run(command, "--help");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.out()).contains("Usage: confab " + command, "Example", "\n  confab " + command);
        assertThat(run("--help").out()).contains("\n  " + command + " ");
    }

    @Test
    void shouldSayInOneLineWhatIsWrongWithACall() {
        for (List<String> line : List.of(
                List.<String>of(),
                List.of("got"),
                List.of("put", "a"),
                List.of("put", "a", "b", "c", "--fro", "1h"),
                List.of("put", "a", "b", "c", "--for", "soon"),
                List.of("rollback", "a"),
                List.of("get", "a"))) {
            Ended ended = run(line.toArray(String[]::new));

            assertThat(ended.exitCode()).as("%s", line).isEqualTo(2);
            assertThat(ended.out()).isEmpty();
            assertThat(ended.err()).hasLineCount(1);
        }
    }

    @Test
    void shouldNameWhatItDoesNotKnow() {
        assertThat(run("gte", "a").err()).isEqualTo("there is no command gte; see confab --help\n");
        assertThat(run("get", "a", "b", "c").err()).isEqualTo("c is one argument too many; see confab get --help\n");
        assertThat(run("get", "a", "--fro").err()).startsWith("there is no option --fro, ");
    }

    @Test
    void shouldNotRepeatAnArgumentThatMayBeASecret() {
        assertThat(run("put", "a", "b", "two", "s3cret").err())
                .contains("too many")
                .doesNotContain("s3cret");
        assertThat(run("put", "a", "b", "-s3cret").err()).contains("must be --").doesNotContain("s3cret");
        assertThat(run("rollout", "start", "a", "--steps=1", "--s3cret").err())
                .contains("must be --")
                .doesNotContain("s3cret");
        assertThat(run("put", "a", "b", "c", "--fro").err()).contains("no option --fro");
    }

    private static Ended run(String... arguments) {
        return ShopCluster.run("", false, Map.of("HOME", "/nowhere"), arguments);
    }
}
