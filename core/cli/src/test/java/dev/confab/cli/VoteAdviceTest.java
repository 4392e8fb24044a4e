package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes are processes, because the logger of the tests drops what is below a warning. */
@Tag("system")
final class VoteAdviceTest {

    @TempDir
    Path home;

    private final List<String> addresses =
            FreePorts.ports(3).stream().map(port -> "127.0.0.1:" + port).toList();
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void shouldNameEphemeralOnceAndOnlyToAVoterThatIsNeitherSeedNorEphemeral() throws IOException {
        start("server", false);
        start("laptop", false);
        start("spot", true);

        promote("laptop");
        promote("spot");

        for (String node : List.of("server", "laptop", "spot")) {
            await().atMost(ShopCluster.PATIENCE)
                    .untilAsserted(
                            () -> assertThat(log(node)).anyMatch(line -> line.matches(".*the voters are .*spot.*")));
        }
        assertThat(log("laptop"))
                .filteredOn(line -> line.contains("option ephemeral"))
                .singleElement()
                .asString()
                .contains("confab demote laptop");
        assertThat(log("server")).noneMatch(line -> line.contains("option ephemeral"));
        assertThat(log("spot")).noneMatch(line -> line.contains("option ephemeral"));
    }

    private void start(String node, boolean isEphemeral) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "node",
                "--node=" + node,
                "--listen=" + addresses.get(processes.size()),
                "--seeds=" + addresses.get(0),
                "--data-directory=" + home.resolve(node));
        builder.environment().put("CONFAB_EPHEMERAL", String.valueOf(isEphemeral));
        processes.add(builder.redirectErrorStream(true)
                .redirectOutput(home.resolve(node + ".log").toFile())
                .start());
    }

    private void promote(String node) {
        Map<String, String> environment = Map.of("CONFAB_SEEDS", addresses.get(0));
        await().atMost(ShopCluster.PATIENCE.multipliedBy(2))
                .until(() ->
                        ShopCluster.run("", false, environment, "promote", node).exitCode() == 0);
    }

    private List<String> log(String node) throws IOException {
        return Files.readAllLines(home.resolve(node + ".log"));
    }
}
