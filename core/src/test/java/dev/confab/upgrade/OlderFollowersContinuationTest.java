package dev.confab.upgrade;

import static dev.confab.upgrade.UpgradeCluster.patiently;
import static dev.confab.upgrade.UpgradeNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.process.NodeProcess;
import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryRange;
import dev.confab.model.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A follower with the jars of the previous release runs on while its cluster closes and a new pod continues it. */
@Tag("system")
final class OlderFollowersContinuationTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    @Test
    void shouldGetLaterWritesAndReadItsAuditLog() throws IOException {
        try (Cluster cluster = new Cluster(home)) {
            // given
            cluster.startFirstPod();
            cluster.writeAndAwait("before");
            Token before = cluster.position();

            // when
            cluster.closePod();
            cluster.startNextPod();

            // then
            cluster.writeAndAwait("after");
            cluster.writeAndAwait("later");
            assertThat(cluster.position().cluster()).as("cluster in %s", home).isEqualTo(before.cluster());
            assertThat(cluster.position().epochCounter())
                    .as("epoch in %s", home)
                    .isGreaterThan(before.epochCounter());
            cluster.closePod();
            assertThat(cluster.followerLog()).content().doesNotContain(" ERROR ");
        }
    }

    /** One pod at a time, and a follower in a JVM of its own. */
    private static final class Cluster implements AutoCloseable {

        private final List<String> addresses = FreePorts.addresses(3);
        private final Path home;
        private final Path backups;
        private final NodeProcess follower;
        private @Nullable Confab pod;
        private volatile String report = "";

        Cluster(Path home) throws IOException {
            this.home = home;
            this.backups = Files.createDirectories(home.resolve("backups"));
            List<String> command = new ArrayList<>(NodeProcess.java());
            command.set(command.indexOf("-cp") + 1, Release.previous().classPath());
            command.add(Follower.class.getName());
            command.addAll(addresses);
            NodeRun life = new NodeRun("old", 1);
            this.follower = NodeProcess.start(life, command, Map.of(), followerLog(), (run, line) -> report = line);
        }

        Path followerLog() {
            return home.resolve("old.log");
        }

        void startFirstPod() {
            startPod("first", addresses.subList(0, 1));
        }

        void startNextPod() {
            startPod("next", addresses.subList(1, 3));
        }

        /** Listens at the first of the addresses that its discovery lists. */
        private void startPod(String name, List<String> listed) {
            pod = Confab.start(ConfabOptions.builder()
                    .cluster("upgrade")
                    .node(name)
                    .listen(listed.get(0))
                    .discovery(() -> listed.stream().map(Address::parse).toList())
                    .founders(1)
                    .dataDirectory(home.resolve(name))
                    .backups(backups)
                    .writeDeadline(PATIENCE)
                    .build());
        }

        void writeAndAwait(String value) {
            Confab writer = Objects.requireNonNull(pod).awaitReady(PATIENCE);
            writer.map("app").put("key", value).join();
            patiently().untilAsserted(() -> {
                follower.tell("report");
                assertThat(report).as("the follower in %s", home).isEqualTo(value + " " + Follower.audited(writer));
            });
        }

        Token position() {
            return Objects.requireNonNull(pod).token();
        }

        void closePod() {
            if (pod != null) {
                pod.close();
                pod = null;
            }
        }

        @Override
        public void close() {
            follower.kill();
            follower.awaitDeath();
            closePod();
        }
    }

    /** Prints its value and the revisions in its audit log for each line of input. Calls only released API. */
    static final class Follower {

        private Follower() {}

        /** Takes the addresses of both pods, and its own. With a data directory it would take the closing pod's vote. */
        public static void main(String[] arguments) throws IOException {
            ConfabOptions.Builder options = ConfabOptions.builder()
                    .cluster("upgrade")
                    .node("old")
                    .seeds(arguments[0], arguments[1])
                    .listen(arguments[2]);
            try (Confab confab = Confab.start(options.build())) {
                confab.awaitReady(Duration.ofMinutes(1));
                for (int read = System.in.read(); read >= 0; read = System.in.read()) {
                    if (read == '\n') {
                        System.out.println(confab.map("app").get("key").orElse("none") + " " + audited(confab));
                    }
                }
            }
        }

        static List<Long> audited(Confab node) {
            return node.audit(HistoryRange.last(100)).entries().stream()
                    .map(AuditEntry::revision)
                    .toList();
        }
    }
}
