package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.access.Right;
import java.io.IOException;
import java.io.UncheckedIOException;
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

    @TempDir
    private Path directory;

    private Cluster cluster;
    private Program voter;

    @BeforeEach
    void start() throws IOException {
        cluster = new Cluster(directory);
        voter = cluster.launch(0, Build.NATIVE);
        cluster.startHere(1, 2);
        voter.awaitReady();
    }

    @AfterEach
    void stop() {
        cluster.close();
        assertThat(voter.log()).doesNotContain("RegistrationError", "UnsupportedFeatureError");
    }

    @Test
    void shouldWriteTheClassesOfTheEngineAsTheJvmDoes() {
        cluster.node(2).close();
        String expected = cluster.launch(2, Build.JVM).awaitReady().ask("engine-bytes");

        assertThat(voter.ask("engine-bytes")).isEqualTo(expected).matches("\\p{XDigit}+( \\p{XDigit}+){38}");
    }

    @Test
    void shouldPassSnapshotsAndDirectoriesBothWays() {
        lead(0);
        cluster.node(2).close();
        fillUntilSnapshot(0);
        voter.ask("put last before-the-kill");
        voter.close();

        // The JVM opens the native directory, and sends the snapshot to a native voter with a directory of the JVM.
        cluster.startHere(0);
        lead(0);
        Program second = cluster.launch(2, Build.NATIVE).awaitReady();
        await().atMost(Cluster.PATIENCE).until(() -> hasSnapshot(2));
        second.close();

        // It starts from that snapshot, and is needed for a majority.
        cluster.node(0).close();
        second = cluster.launch(2, Build.NATIVE).awaitReady();
        assertThat(second.ask("get last")).isEqualTo("before-the-kill");
        assertThat(second.ask("put last after")).containsOnlyDigits();
        cluster.node(1).sync().join();
        assertThat(cluster.node(1).map("values").get("last")).hasValue("after");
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

    private void fillUntilSnapshot(int number) {
        await().atMost(Cluster.PATIENCE).until(() -> {
            assertThat(voter.ask("put large " + System.nanoTime() + "x".repeat(50_000)))
                    .containsOnlyDigits();
            return hasSnapshot(number) && hasSnapshot(1);
        });
    }

    private boolean hasSnapshot(int number) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.file(Cluster.name(number)).resolve("ledger"))) {
            return files.anyMatch(file -> file.toString().endsWith(".snapshot"));
        } catch (UncheckedIOException e) { // a file was just removed
            return false;
        }
    }
}
