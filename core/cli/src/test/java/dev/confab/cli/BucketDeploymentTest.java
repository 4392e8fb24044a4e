package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.Minio;
import dev.confab.testing.TestS3;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods are processes of {@code confab node}, with their backups in MinIO. */
@Tag("system")
final class BucketDeploymentTest {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final List<Process> pods = new ArrayList<>();
    private Path home;
    private Minio minio;
    private String bucket;
    private String address;

    @BeforeEach
    void startServer(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        home = directory;
        minio = new Minio(home.resolve("minio"));
        bucket = minio.newBackups();
    }

    @AfterEach
    void stop() {
        killAll();
        Optional.ofNullable(minio).ifPresent(Minio::close);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldComeBackFromZeroAndFromAKillThroughOutagesOfTheServer(boolean freezes) throws IOException {
        // a scale to zero during an outage that ends within closeWithin
        Process first = startAlone();
        awaitOutput("committed", "put", "app", "key", "first");
        fail(freezes);
        awaitOutput("nothing is backed up now", "put", "app", "key", "kept");
        first.destroy();
        minio.resume();
        assertThat(first.onExit()).succeedsWithin(PATIENCE);

        startThroughOutage(freezes);
        assertThat(log()).content().contains("nothing was lost");

        killAll();
        startThroughOutage(freezes);
        awaitLog("restored backup " + bucket);
        assertThat(log()).content().doesNotContain(TestS3.KEY_ID, TestS3.SECRET);
    }

    @Test
    void shouldNameAVanishedNodeAndFailTheCheckOnlyIfAsked() throws IOException {
        startAlone();
        awaitOutput("committed", "put", "app", "key", "v");
        // It serves the API, so it may read any flag.
        String token = "ci=" + Files.writeString(home.resolve("token"), "t".repeat(32)) + ",READ,app";
        Process follower = start(
                "--seeds",
                address,
                "--listen",
                FreePorts.address(),
                "--http-api",
                FreePorts.address(),
                "--http-api-token",
                token);
        awaitOutput("pod-1", "status");
        await().atMost(PATIENCE).until(() -> run("status", "--fail-on-vanished").exitCode() == 0);

        // As when it is cut off, its connections stay open and nothing answers.
        new ProcessBuilder("sh", "-c", "kill -STOP " + follower.pid())
                .start()
                .onExit()
                .join();

        awaitOutput("serve old values: pod-1", "status");
        await().atMost(PATIENCE).until(() -> run("status", "--check").exitCode() == 0);
        Ended strict = run("status", "--fail-on-vanished", "--json");
        assertThat(strict.out()).contains("\"vanished\":[\"pod-1\"]");
        assertThat(strict.exitCode()).isEqualTo(1);

        awaitOutput("committed", "put", "app", "flags.pay", "true");
        Ended off = run("flag", "off", "app", "pay");
        assertThat(off.exitCode()).isEqualTo(1);
        assertThat(off.err()).contains("pay may still be on: these nodes have vanished");
        awaitOutput("false", "get", "app", "flags.pay");
    }

    private void startThroughOutage(boolean freezes) throws IOException {
        fail(freezes);
        startAlone();
        awaitLog(bucket + (freezes ? " has not answered" : " cannot be used"));
        minio.resume();
        awaitOutput("kept", "get", "app", "key");
    }

    private void fail(boolean freezes) throws IOException {
        if (freezes) {
            minio.freeze();
        } else {
            minio.close();
        }
    }

    private Process startAlone() throws IOException {
        address = FreePorts.address();
        return start(
                "--listen",
                address,
                "--discovery",
                address,
                "--founders=1",
                "--backups",
                bucket,
                "--data-directory=" + home.resolve("data-" + pods.size()));
    }

    private Process start(String... options) throws IOException {
        ProcessBuilder pod = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "node",
                "--cluster=shop",
                "--node=pod-" + pods.size());
        pod.command().addAll(List.of(options));
        pod.environment().putAll(minio.environment());
        pod.environment().putAll(Map.of("HOME", home.toString(), "CONFAB_CLOSE_WITHIN", "2m"));
        pods.add(pod.redirectErrorStream(true)
                .redirectOutput(home.resolve(pods.size() + ".log").toFile())
                .start());
        return pods.get(pods.size() - 1);
    }

    private void killAll() {
        pods.forEach(pod -> pod.destroyForcibly().onExit().join());
    }

    /** Of the pod that was started last. */
    private Path log() {
        return home.resolve((pods.size() - 1) + ".log");
    }

    private void awaitLog(String text) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(log()).content().contains(text));
    }

    private void awaitOutput(String text, String... command) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(run(command)).asString().contains(text));
    }

    private Ended run(String... command) {
        return ShopCluster.run(
                "", false, Map.of("HOME", home.toString(), "CONFAB_CLUSTER", "shop", "CONFAB_SEEDS", address), command);
    }
}
