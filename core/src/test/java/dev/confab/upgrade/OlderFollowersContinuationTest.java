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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A follower with the jars of an earlier release runs on while its cluster closes and a new pod continues it. */
@Tag("system")
final class OlderFollowersContinuationTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private final List<Cluster> clusters = new ArrayList<>();

    @AfterEach
    void close() {
        clusters.forEach(Cluster::killFollower);
        clusters.forEach(Cluster::closePod);
    }

    /** Each release has a cluster of its own. They take each step together, so that their waits overlap. */
    @Test
    void shouldGetLaterWritesAndReadItsAuditLog() throws IOException {
        // given
        for (String version : Release.versions().toList()) {
            clusters.add(new Cluster(home.resolve(version), version, FreePorts.addresses(3)));
        }
        clusters.forEach(Cluster::startFirstPod);
        clusters.forEach(cluster -> cluster.writeAndAwait("before", 1));

        // when
        clusters.forEach(Cluster::closePod);
        clusters.forEach(Cluster::startNextPod);

        // then
        clusters.forEach(cluster -> cluster.writeAndAwait("after", 2));
        clusters.forEach(cluster -> cluster.writeAndAwait("later", 2));
        clusters.forEach(Cluster::closePod);
        clusters.forEach(cluster -> assertThat(cluster.followerLog()).content().doesNotContain(" ERROR "));
    }

    /** Both are seeds, so the cluster has the rules under which the older one can vote. */
    @Test
    void shouldReportAVoterOfAnOlderReleaseThatHasNoBackups() throws IOException {
        String own = FreePorts.address();
        String old = FreePorts.address();
        clusters.add(new Cluster(home, "0.4.0", List.of(own, old, old)));
        try (Confab node = Confab.start(ConfabOptions.builder()
                .cluster("upgrade")
                .node("new")
                .listen(own)
                .seeds(own, old)
                .dataDirectory(home.resolve("new"))
                .backups(home.resolve("backups"))
                .build())) {
            node.awaitReady(PATIENCE);
            patiently().ignoreExceptions().untilAsserted(() -> {
                node.transferLeadership("new").join();
                assertThat(node.status().problem().orElse("")).contains("lack the option backups", ": old;");
            });
        }
    }

    /** One pod at a time, and a follower in a JVM of its own. */
    private static final class Cluster {

        private final List<String> addresses;
        private final Path home;
        private final Path backups;
        private final NodeProcess follower;
        private @Nullable Confab pod;
        private volatile String report = "";

        Cluster(Path home, String version, List<String> addresses) throws IOException {
            this.addresses = addresses;
            this.home = home;
            this.backups = Files.createDirectories(home.resolve("backups"));
            List<String> command = new ArrayList<>(NodeProcess.java());
            command.set(command.indexOf("-cp") + 1, Release.released(version).classPath());
            // With a data directory, a release that supports the newest rules would take the closing pod's vote.
            String directory = Release.WITH_OLDER_RULES.contains(version)
                    ? home.resolve("old").toString()
                    : Follower.NO_DIRECTORY;
            command.addAll(List.of(Follower.class.getName(), directory));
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

        void writeAndAwait(String value, long epoch) {
            Confab writer = Objects.requireNonNull(pod).awaitReady(PATIENCE);
            writer.map("app").put("key", value).join();
            patiently().untilAsserted(() -> {
                follower.tell("report");
                assertThat(report).as("the follower in %s", home).isEqualTo(value + " " + Follower.audited(writer));
            });
            assertThat(writer.head().epoch().counter()).as("epoch in %s", home).isEqualTo(epoch);
        }

        void closePod() {
            if (pod != null) {
                pod.close();
                pod = null;
            }
        }

        void killFollower() {
            follower.kill();
            follower.awaitDeath();
        }
    }

    /** Prints its value and the revisions in its audit log for each line of input. Calls only the API of 0.1.0. */
    static final class Follower {

        static final String NO_DIRECTORY = "none";

        private Follower() {}

        /** Takes its directory, the addresses of both pods, and its own. */
        public static void main(String[] arguments) throws IOException {
            ConfabOptions.Builder options = ConfabOptions.builder()
                    .cluster("upgrade")
                    .node("old")
                    .seeds(arguments[1], arguments[2])
                    .listen(arguments[3]);
            if (!arguments[0].equals(NO_DIRECTORY)) {
                options.dataDirectory(Path.of(arguments[0]));
            }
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
