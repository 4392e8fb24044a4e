package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.confab.cli.node.NodeCommand;
import dev.confab.cli.node.NodeSettings;
import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code confab node} takes all flags, variables and properties of the Compose file and the systemd unit. No node starts. */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS) // the READMEs' commands need sh
final class DeploymentExamplesTest {

    private static final Path EXAMPLES = Path.of("../../examples");

    @TempDir
    Path home;

    @Test
    void shouldAcceptEachServiceOfTheComposeFile() throws Exception {
        makeCertificate("compose/README.md");
        String compose = read("compose/compose.yaml");
        Map<String, String> variables = find("(CONFAB_\\w+): (.+)", compose)
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));

        assertThat(find("command: (.+)", compose)).hasSize(3).allSatisfy(found -> accept(found.group(1), variables));
    }

    @Test
    void shouldAcceptTheSystemdUnit() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String steps = find("(?s)```sh\n(.*?)```", read("systemd/README.md"))
                .findFirst()
                .orElseThrow()
                .group(1);
        shell("confab() { '" + java + "' -cp '" + System.getProperty("java.class.path") + "' " + Main.class.getName()
                + " \"$@\"; }\n" + steps + "cp shop/10.0.0.1/* .");

        assertThat(find("ExecStart=\\S+/bin/confab (.+)", read("systemd/confab.service")))
                .singleElement()
                .satisfies(found -> accept(found.group(1), Map.of()));
    }

    private void makeCertificate(String readme) throws Exception {
        Programs.assumeRuns("openssl", "version");
        String command = find("openssl req .*\\n.*", read(readme))
                .findFirst()
                .orElseThrow()
                .group();
        shell(command.replace("tls/", ""));
    }

    private void shell(String script) throws Exception {
        Process shell =
                new ProcessBuilder("sh", "-ec", script).directory(home.toFile()).start();
        assertThat(shell.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(shell.exitValue()).isZero();
    }

    private static void accept(String command, Map<String, String> variables) {
        Console console = new Console(InputStream.nullInputStream(), System.out, System.err, false);
        CommandLine parser = CommandTree.of(new ConfabCommand(console, variables), console, List.of("node"));
        parser.parseArgs(command.split(" "));
        NodeSettings settings =
                parser.getSubcommands().get("node").<NodeCommand>getCommand().settings();

        assertThat(settings.ignored()).isEmpty();
        assertThatCode(settings::options).doesNotThrowAnyException();
    }

    private String read(String example) throws IOException {
        return Files.readString(EXAMPLES.resolve(example)).replace("/etc/confab", home.toString());
    }

    private static Stream<MatchResult> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results();
    }
}
