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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code confab node} takes all flags, variables and properties of the Compose file and the systemd unit. No node starts. */
@DisabledOnOs(OS.WINDOWS) // the READMEs' openssl command needs sh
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
        makeCertificate("systemd/README.md");
        Files.writeString(home.resolve("confab.properties"), read("systemd/confab.properties"));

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
        Process openssl = new ProcessBuilder("sh", "-c", command.replace("tls/", ""))
                .directory(home.toFile())
                .start();
        assertThat(openssl.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(openssl.exitValue()).isZero();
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
