package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code docs/guide/production.md} as they are written, with the archive. */
@EnabledOnOs(OS.LINUX) // other systems have only one loopback address
final class ProductionExampleIT {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    @TempDir
    Path home;

    @Test
    void shouldPassTheChecklistServeAClientAndRestoreBesideProduction() throws Exception {
        String guide = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(ROOT.resolve("docs/guide/production.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("127.0.0.", ownNetwork());

        Ended ended = shell("""
                set -e
                trap 'set +e; kill $(jobs -p); wait' EXIT
                tar -xzf "$ARCHIVE" --strip-components=1
                """ + guide + """
                echo '== afterwards'
                for log in 127.*/node.log; do
                  until grep -q 'read its TLS files again' $log; do sleep 0.2; done
                done
                rm -r orders/data
                (cd orders && confab agent --config application.properties --once --to renewed.json && cat renewed.json)
                confab put prod/other size 1 --config acme/confab.properties || echo "exit $?"
                confab put prod/other size 2 --config operator/confab.properties
                confab get prod/other --config acme/confab.properties || echo "read $?"
                confab explain prod/acme/orders --config acme/confab.properties
                find acme -name '*.key' -printf 'a member: %p\\n'
                confab status --production --config operator/confab.properties
                confab history --config operator/confab.properties
                find . -type f -perm /077 \\( -name '*.key' -o -name '*.token' \\) -printf 'readable by others: %p\\n'
                """);

        assertThat(ended.exitCode()).as("%s", ended).isZero();
        String[] parts = ended.out().split("== afterwards", -1);
        assertThat(parts[0]).containsSubsequence("ready for production", "\"size\": 16", "restored: ", "pool.size  16");
        assertThat(parts[1])
                .containsSubsequence("\"size\": 16", "exit 1", "read 1", "ready for production", "pool.size: 16")
                .doesNotContain("drill", "readable by others", "a member");
        assertThat(ended.err()).contains("WRITE on prod/other", "READ on prod/other");
    }

    /** Loopback addresses on which the guide's ports are free, even if somebody tries the guide on this machine. */
    private static String ownNetwork() {
        int port = FreePorts.port();
        return "127." + port / 256 + "." + port % 256 + ".";
    }

    private Ended shell(String script) throws Exception {
        Path out = home.resolve("out");
        Path err = home.resolve("err");
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script).directory(home.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "ARCHIVE",
                        System.getProperty("confab.cli.archive", ""),
                        "HOME",
                        home.toString(),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "PATH",
                        home.resolve("bin") + ":" + System.getenv("PATH"),
                        "CONFAB_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                        "CONFAB_TIMEOUT",
                        "1m"));
        Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            return new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
