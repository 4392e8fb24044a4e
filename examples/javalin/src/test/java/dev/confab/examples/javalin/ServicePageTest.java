package dev.confab.examples.javalin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page as they are written, with the archive and the packaged service, on the hosts of {@code machines.sh}. */
@Tag("system")
final class ServicePageTest {

    private static final Path PAGE = Path.of("../../docs/guide/service.md");
    private static final Pattern COMMANDS = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final List<String> UNSHARE =
            List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");

    @TempDir
    Path home;

    @BeforeAll
    static void needNamespaces() {
        assumeTrue(Programs.output(isolated("echo", "made")).equals("made\n"), "network namespaces need root");
        Programs.assumeRuns("ip", "-V");
        Programs.assumeRuns("curl", "--version");
    }

    @Test
    void shouldGoFromTheJarsToALiveValueAndThroughTheLifeOfTheCluster() throws Exception {
        String said = run(
                "begin=$(date +%s%3N)",
                commands("## From the jars to a live value"),
                """
                echo "== live after $(($(date +%s%3N) - begin)) ms"
                confab put prod/quotes pool.size -1 --wait || echo "== rejected with $?"
                confab status
                confab put prod/quotes pool.size 16 --wait
                curl -fsS --cacert shop/operator/authority.pem https://app1:7602/console/ > console.html

                users() { for i in $(seq 6000); do curl -s -w '\\n%{http_code} %{remote_ip}\\n' app{1,2,3}:8080/quote || true; sleep 0.1; done; }
                users > answers &
                traffic=$!
                within 60 '(($(grep -c ^200 answers) >= 90))'
                """,
                commands("## Stop a failing value"),
                """
                within 50 'confab rollout | grep aborted'
                kill $traffic
                echo "== hosts that failed: $(grep ^500 answers | sort -u | wc -l)"
                for host in app1 app2 app3; do quote $host; done
                printf s3cret > password.txt
                """,
                commands("## Add a secret"),
                """
                echo "== secret: $(quote app3)"
                grep -rl s3cret machines/*/confab machines/*/*.log || echo '== on no disk'
                """,
                commands("## Renew the certificates"),
                """
                for host in app1 app2 app3; do
                  within 60 "grep -q 'read its TLS files again' machines/$host/quotes.log"
                done
                confab status --check && echo '== renewed'
                lose app3
                """,
                commands("## Replace a lost host"),
                """
                within 240 'confab status | grep -E "^app4 +voter"'
                within 60 'confab status --check'
                stop app1
                confab put prod/quotes pool.size 4 --wait --timeout 1m
                echo "== replaced: $(quote app4)"
                """);

        assertThat(said)
                .containsSubsequence(
                        "post: 5 EUR, 8 threads",
                        "post: 5 EUR, 16 threads",
                        "== live after",
                        "== rejected with 1",
                        "pool.size",
                        "IllegalArgumentException",
                        "server errors rose",
                        "== hosts that failed: 1",
                        "== secret: post: 5 EUR, logged in, 16 threads",
                        "== on no disk",
                        "== renewed",
                        "== replaced: post: 5 EUR, logged in, 4 threads");
        said.lines().filter(line -> line.startsWith("== live after")).forEach(System.out::println);
    }

    @Test
    void shouldLeaveBothDeadEndsWithStandIns() throws Exception {
        String said = run(
                commands("**2.", "**4."),
                """
                ssh app1 'env $(cat confab/quotes.env) CONFAB_READY_WITHIN=4s java -jar quotes.jar' || echo '== alone'
                """,
                commands("## If the service cannot start"),
                commands("### The first release goes one machine at a time"),
                commands("**5.", "\n## "),
                """
                confab put prod/quotes port 99999 --wait
                for host in app1 app2 app3; do stop $host; done
                for host in app1 app2 app3; do
                  start $host
                  within 90 "! kill -0 $(cat machines/$host/pid) 2> /dev/null"
                done
                confab remove prod/quotes port --timeout 3s || echo '== no cluster'
                """,
                commands("### A stored value fails the start"),
                """
                echo "== corrected: $(quote app3)"
                """);

        assertThat(said)
                .containsSubsequence(
                        "A new cluster needs all its seeds at once",
                        "== alone",
                        "post: 5 EUR, 16 threads",
                        "if a stored value fails the voters' start, run confab node",
                        "== no cluster",
                        "== corrected: post: 5 EUR, 16 threads");
    }

    @Test
    void shouldRunOnOneMachineAndInMemory() throws Exception {
        String init = "confab init trial localhost";
        String file = "CONFAB_CONFIG=trial/localhost/confab.properties";
        String inMemory = "CONFAB_IN_MEMORY=true";
        assertThat(Files.readString(PAGE)).contains(init, file, inMemory);

        String said = run(init, "for option in " + file + " " + inMemory + "; do", """
                  env $option CONFAB_NAMESPACE=prod/quotes java -jar quotes.jar &
                  echo "== $(curl -fs --retry 90 --retry-delay 1 --retry-connrefused localhost:8080/quote)"
                  kill $! && wait $! || true
                done
                """);

        assertThat(said).containsSubsequence("== post: 5 EUR, 8 threads", "== post: 5 EUR, 8 threads");
    }

    private static String commands(String heading) throws IOException {
        return commands(heading, "\n##");
    }

    /** Returns those between two texts of the page. */
    private static String commands(String from, String to) throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).containsOnlyOnce(from);
        int begin = page.indexOf(from);
        return COMMANDS.matcher(page.substring(begin, page.indexOf(to, begin)))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    /** Runs those parts as one script, which must succeed, and returns what it printed. */
    private String run(String... parts) throws IOException, InterruptedException {
        Files.copy(Path.of(System.getProperty("application.jar")), home.resolve("quotes.jar"));
        String script = """
                set -e
                trap 'status=$?; ((status == 0)) || tail -n 30 machines/*/*.log; exit $status' EXIT
                tar -xzf "$ARCHIVE" --strip-components=1
                . "$MACHINES"
                """ + String.join("\n", parts);
        Path output = home.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(isolated("bash", "-c", script)).directory(home.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "ARCHIVE", absolute(System.getProperty("confab.cli.archive")),
                        "MACHINES", absolute("src/test/resources/machines.sh"),
                        "HOME", home.toString(),
                        "PATH", home + "/bin:" + System.getProperty("java.home") + "/bin:" + System.getenv("PATH"),
                        "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -Xmx256m"));
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean hasEnded = process.waitFor(15, TimeUnit.MINUTES);
            String said = new String(Files.readAllBytes(output), UTF_8);
            assertThat(hasEnded && process.exitValue() == 0).as("%s", said).isTrue();
            return said;
        } finally {
            process.destroyForcibly();
        }
    }

    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().toString();
    }

    private static String[] isolated(String... command) {
        return Stream.concat(UNSHARE.stream(), Stream.of(command)).toArray(String[]::new);
    }
}
