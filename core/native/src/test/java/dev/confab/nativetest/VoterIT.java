package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.access.Right;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A native voter, built without a plugin, beside two in this JVM. */
final class VoterIT {

    private static final String FIRST_LOG_FILE = "0000000000000000001.log";

    @TempDir
    private Path directory;

    private Cluster cluster;
    private Program voter;

    @BeforeEach
    void start() throws IOException {
        cluster = new Cluster(directory);
        voter = cluster.launch(0, Build.NATIVE);
        cluster.startInThisJvm(1, 2);
        voter.awaitReady();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldWriteTheClassesOfTheEngineAsTheJvmDoes() {
        cluster.node(2).close();
        String expected = cluster.launch(2, Build.JVM).awaitReady().ask("engine-bytes");

        assertThat(voter.ask("engine-bytes")).isEqualTo(expected);
        assertThat(expected.split("[ -]+", -1)).hasSizeGreaterThan(38);
    }

    @Test
    void shouldSendASnapshotToTheJvmAndLeaveItADirectory() {
        lead(0);
        cluster.node(2).close();
        fillUntilCompacted(0);

        cluster.startInThisJvm(2);

        await().atMost(Cluster.PATIENCE).until(() -> hasLedgerFile(2, ".snapshot"));
        voter.ask("put last before-the-kill");
        voter.close();
        cluster.node(2).close();
        cluster.startInThisJvm(0);
        cluster.node(0).map("values").put("after", "yes").join();
        assertThat(cluster.node(0).map("values").get("last")).hasValue("before-the-kill");
    }

    @Test
    void shouldTakeOverADirectoryAndASnapshotOfTheJvm() {
        lead(1);
        cluster.node(2).close();
        fillUntilCompacted(1);
        voter.ask("put last filled");

        Program second = cluster.launch(2, Build.NATIVE).awaitReady();

        await().atMost(Cluster.PATIENCE).until(() -> second.log().contains("restored the ledger"));
        second.close();
        cluster.node(1).close();
        Program again = cluster.launch(2, Build.NATIVE).awaitReady();
        assertThat(again.ask("put after yes")).containsOnlyDigits();
        assertThat(again.ask("get last")).isEqualTo("filled");
    }

    @Test
    void shouldWriteABackupFromWhichAClusterIsFounded() throws IOException {
        lead(0);
        voter.ask("put saved yes");
        Confab follower = cluster.node(1);
        await().until(() -> follower.access() // a change of the grants is backed up at once
                .grant("user:" + System.nanoTime(), "values", Right.READ)
                .join()
                .isBackedUp());
        cluster.close();
        for (int number = 0; number < Cluster.SIZE; number++) {
            Files.move(cluster.file(Cluster.name(number)), cluster.file("lost-" + number));
        }

        List<Program> founders = IntStream.range(0, Cluster.SIZE)
                .mapToObj(number -> cluster.launch(number, Build.NATIVE))
                .toList();

        assertThat(founders.get(2).awaitReady().ask("get saved")).isEqualTo("yes");
    }

    @Test
    void shouldBindTypesThatAreRegisteredAsTheErrorSays() {
        assertThat(voter.ask("bind")).isEqualTo("8 [a] PT6S");

        voter.ask("put limits.hosts x,y");
        voter.ask("put limits.retry.attempts 5");

        assertThat(voter.ask("bind")).isEqualTo("8 [x, y] PT10S");
    }

    @Test
    void shouldSayWhatToRegister() {
        String prefix = "dev.confab.nativetest.voter.Commands$Unregistered";

        assertThat(voter.ask("bind-record"))
                .contains("add {\"type\": \"" + prefix
                        + "Record\", \"allDeclaredConstructors\": true, \"allPublicMethods\": true} to \"reflection\"");
        assertThat(voter.ask("bind-interface")).contains("add {\"type\": {\"proxy\": [\"" + prefix + "Interface\"]}}");
        assertThat(voter.ask("bundle shop.bundle")).contains("add {\"glob\": \"shop.bundle\"} to \"resources\"");
    }

    private void lead(int number) {
        await().atMost(Cluster.PATIENCE).ignoreExceptions().until(() -> {
            cluster.node(1).transferLeadership(Cluster.name(number)).join();
            return cluster.node(1).leader().equals(Optional.of(Cluster.name(number)));
        });
    }

    /** Then that leader can bring a voter up to date only with a snapshot. */
    private void fillUntilCompacted(int leader) {
        await().atMost(Cluster.PATIENCE).until(() -> {
            assertThat(voter.ask("put large " + System.nanoTime() + "x".repeat(50_000)))
                    .containsOnlyDigits();
            return hasLedgerFile(leader, ".snapshot") && !hasLedgerFile(leader, FIRST_LOG_FILE);
        });
    }

    private boolean hasLedgerFile(int number, String ending) throws IOException {
        try (Stream<Path> files = Files.list(cluster.file(Cluster.name(number)).resolve("ledger"))) {
            return files.anyMatch(file -> file.toString().endsWith(ending));
        }
    }
}
