package dev.confab.upgrade;

import static dev.confab.testing.TestCluster.PATIENCE;
import static dev.confab.upgrade.UpgradeCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigList;
import dev.confab.ConfigMap;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.process.NodeProcess;
import dev.confab.fixtures.FreePorts;
import dev.confab.format.ConfigFormat;
import dev.confab.model.ImportMode;
import dev.confab.model.RulesUpgradeRequiredException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Lists and the order of keys beside a node of 0.4.0: while it votes, after its rollback, and as a follower under rules 6. */
@Tag("system")
final class ListsAndOrderUpgradeTest {

    private static final String UNSORTED = "z=1\na=2\n";

    private final List<String> seeds = FreePorts.addresses(3);
    private final List<Confab> nodes = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private NodeProcess old;
    private int lives;
    private volatile String report = "";

    @AfterEach
    void close() {
        if (old != null) {
            killOld();
        }
        nodes.forEach(Confab::close);
    }

    @Test
    void shouldKeepBothThroughAnUpgradeAndItsRollback() throws IOException {
        startOld();
        Confab node = start(1);
        start(2);
        ConfigMap map = node.awaitReady(PATIENCE).map("app");
        ConfigList hosts = map.list("hosts");
        Path file = Files.writeString(home.resolve("app.properties"), UNSORTED);

        // Under rules 5, with a voter of 0.4.0.
        patiently()
                .ignoreExceptions()
                .untilAsserted(() -> node.transferLeadership("node-0").join());
        assertThat(map.importFile(file, ImportMode.REPLACE).join().outcome().warnings())
                .singleElement()
                .asString()
                .contains("order");
        long beforeRemoval = map.remove("a").join().revision() - 1;
        node.rollback()
                .keys("app", "a")
                .places("app", "z")
                .to(beforeRemoval)
                .commit()
                .join();
        hosts.put(List.of("a", "b", "c")).join();
        hosts.put(List.of("x", "y")).join();
        assertThatThrownBy(() -> hosts.put(List.of("t"), Duration.ofHours(1)).join())
                .hasCauseInstanceOf(RulesUpgradeRequiredException.class);
        awaitOld(node, "{a=2, hosts[0]=x, hosts[1]=y, z=1} 0");

        // The release, and its rollback.
        killOld();
        try (Confab upgraded = Confab.start(OldNode.options(0, home, seeds)).awaitReady(PATIENCE)) {
            patiently().until(() -> upgraded.leader().isPresent());
            upgraded.sync().join();
            upgraded.map("app").list("hosts").removeItem(0).join();
        }
        startOld();
        awaitOld(node, "{a=2, hosts[0]=y, z=1} 0");

        // The release again, and the upgrade of the rules; then 0.4.0 only follows.
        killOld();
        Confab upgraded = start(0).awaitReady(PATIENCE);
        patiently().ignoreExceptions().untilAsserted(() -> node.upgradeRules().join());
        upgraded.close();
        startOld();
        map.importFile(file, ImportMode.REPLACE).join();
        assertThat(map.export(ConfigFormat.PROPERTIES)).isEqualTo(UNSORTED);
        hosts.put(List.of("a", "b")).join();
        hosts.put(List.of("t"), Duration.ofHours(1)).join();
        node.transaction()
                .removeList("app", "hosts")
                .effectiveAt(Instant.now().plusSeconds(7_200))
                .commit()
                .join();
        awaitOld(node, "{a=2, hosts[0]=t, z=1} 3");
        hosts.put(List.of("u"), Duration.ofMillis(1)).join();
        awaitOld(node, "{a=2, hosts[0]=a, hosts[1]=b, z=1} 1");
    }

    private Confab start(int number) {
        Confab node = Confab.start(OldNode.options(number, home, seeds));
        nodes.add(node);
        return node;
    }

    private void startOld() {
        List<String> command = new ArrayList<>(NodeProcess.java());
        command.set(command.indexOf("-cp") + 1, Release.released("0.4.0").classPath());
        command.addAll(List.of(OldNode.class.getName(), home.toString(), String.join(",", seeds)));
        Path log = home.resolve("old-" + ++lives + ".log");
        report = "";
        old = NodeProcess.start(new NodeRun("old", lives), command, Map.of(), log, (run, line) -> report = line);
    }

    private void killOld() {
        old.kill();
        old.awaitDeath();
    }

    private void awaitOld(Confab other, String valuesAndPending) {
        patiently().untilAsserted(() -> {
            old.tell("report");
            assertThat(report).isEqualTo(valuesAndPending + " " + other.head());
        });
    }

    /** Prints its values, how many changes are pending, and its head, for each line of input. Calls only the API of 0.4.0. */
    static final class OldNode {

        private OldNode() {}

        static ConfabOptions options(int number, Path home, List<String> seeds) {
            return ConfabOptions.builder()
                    .cluster("upgrade")
                    .node("node-" + number)
                    .listen(seeds.get(number))
                    .seeds(seeds)
                    .dataDirectory(home.resolve("node-" + number))
                    .writeDeadline(Duration.ofSeconds(30))
                    .build();
        }

        public static void main(String[] arguments) throws IOException {
            try (Confab confab =
                    Confab.start(options(0, Path.of(arguments[0]), List.of(arguments[1].split(",", -1))))) {
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
                while (in.readLine() != null) {
                    System.out.println(
                            confab.map("app").toMap() + " " + confab.pending().size() + " " + confab.head());
                }
            }
        }
    }
}
