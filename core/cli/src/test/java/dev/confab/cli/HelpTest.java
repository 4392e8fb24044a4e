package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class HelpTest {

    static Stream<String> commands() {
        Console console = new Console(InputStream.nullInputStream(), System.out, System.err, false);
        return below(CommandTree.of(new ConfabCommand(console, Map.of()), console, List.of()))
                .map(command -> command.getCommandSpec().qualifiedName().substring("confab ".length()));
    }

    private static Stream<CommandLine> below(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .flatMap(child -> Stream.concat(Stream.of(child), below(child)));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldExplainEachCommandAndItsArguments(String command) {
        Ended ended = run((command + " --help").split(" ", -1));

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.out())
                .startsWith("Usage: confab " + command)
                .doesNotContain("null", "%%", "%n", "$$", "COMPLETION", "\u001b")
                .doesNotContainPattern("(?m)^ {6}[A-Z\\[]\\S* *$")
                .doesNotContainPattern(".{121}");
        if (!command.contains(" ")) {
            assertThat(ended.out()).contains("Example", "\n  confab " + command);
        }
    }

    @Test
    void shouldListAllCommandsByTaskBeforeTheOptions() {
        String help = run("--help").out();

        assertThat(help)
                .containsSubsequence(
                        "Read values:", "  get ", "Change values:", "  put ", "  help ", "Options", "--url")
                .contains(commands()
                        .filter(name -> !name.contains(" "))
                        .map(name -> "\n  " + name + " ")
                        .toList())
                .doesNotContainPattern(".{121}");
        assertThat(run("--help", "status").out()).isEqualTo(help);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "put ", "rollout start ", "list put "})
    void shouldTakeHelpAsACommand(String command) {
        assertThat(run(("help " + command).strip().split(" ", -1))).isEqualTo(run((command + "--help").split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({
        "histroy, history",
        "histroy status, history",
        "help histroy, history",
        "STATUS, status",
        "expot, export",
        "transfer, transfer-leadership",
        "delete a b, remove",
        "rollout strat, start",
        "put a b c --becuase x, --because"
    })
    void shouldSuggestWhatWasMeant(String line, String meant) {
        Ended ended = run(line.split(" ", -1));

        assertThat(ended.exitCode()).isEqualTo(2);
        assertThat(ended.err()).contains("(did you mean " + meant + "?)").hasLineCount(1);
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
        assertThat(run("dance", "a").err()).isEqualTo("there is no command dance; see confab --help\n");
        assertThat(run("get", "a", "b", "c").err()).isEqualTo("c is one argument too many; see confab get --help\n");
        assertThat(run("get", "a", "--fro").err()).startsWith("there is no option --fro; ");
    }

    @Test
    void shouldNotRepeatAnArgumentThatMayBeASecret() {
        assertThat(run("put", "a", "b", "two", "s3cret").err())
                .contains("too many")
                .doesNotContain("s3cret");
        assertThat(run("put", "a", "b", "-s3cret").err())
                .contains("put -- before")
                .doesNotContain("s3cret");
        assertThat(run("rollout", "start", "a", "--steps=1", "--s3cret").err())
                .contains("put -- before")
                .doesNotContain("s3cret");
        assertThat(run("put", "a", "b", "c", "--fro").err()).contains("no option --fro");
    }

    private static Ended run(String... arguments) {
        return ShopCluster.run("", false, Map.of("HOME", "/nowhere"), arguments);
    }
}
