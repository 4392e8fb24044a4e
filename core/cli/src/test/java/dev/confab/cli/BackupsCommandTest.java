package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.backup.BackupCatalog;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.testing.FakeS3;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with a bucket. */
@Tag("slow")
final class BackupsCommandTest {

    private final FakeS3 s3 = new FakeS3();
    private final String bucket = s3.newPrefix();
    private final String address = FreePorts.address();
    private final Path home;

    BackupsCommandTest(@TempDir Path home) throws IOException {
        this.home = home;
    }

    @AfterEach
    void stop() {
        s3.close();
    }

    @Test
    void shouldContinueAClosedClusterInTheBucketAndRefuseItsRetiredDirectory() throws IOException {
        Path directory = Files.createDirectory(home.resolve("shared"));
        try (Confab old = start("old", directory.toString()).awaitReady(PATIENCE)) {
            old.map("app").put("key", "kept").join();
        }

        String options = "?sse=AES256&endpoint=" + s3.environment().get("AWS_ENDPOINT_URL_S3");
        s3.demandedHeaders = Map.of("x-amz-server-side-encryption", "AES256");
        Ended begun = run("backups move " + directory + " " + bucket + options);
        assertThat(restore(bucket, "early").err()).contains("being moved");
        assertThat(restore(s3.newPrefix(), "typo").err()).contains("check the prefix");
        assertThat(run(begun.out().strip().replaceFirst(".* confab ", "").replace("'", ""))
                        .out())
                .contains("is retired");

        try (Stream<Path> files = Files.list(directory)) {
            Path stale = files.filter(file -> file.toString().endsWith(".backup"))
                    .findAny()
                    .orElseThrow();
            assertThat(restore(stale.toString(), "stale").err()).contains("retired", bucket);
        }
        try (BackupCatalog catalog = new BackupCatalog(BackupLocation.parse(bucket), "shop", new Random())) {
            assertThat(restore(catalog.lastWritten().orElseThrow() + options, "named")
                            .out())
                    .startsWith("restored: ")
                    .endsWith(restore(bucket, "newest").out().split(" begins ", 2)[1]);
        }
        try (Confab next = start("next", bucket + options).awaitReady(PATIENCE)) {
            assertThat(next.map("app").get("key")).contains("kept");
            assertThat(next.head().epoch().counter()).isEqualTo(2);
        }
    }

    @Test
    void shouldBeginAfterInitAndSayWhetherASealIsBackedUp() throws IOException {
        assertThat(run("backups init " + bucket).out()).contains("is ready");
        Path key = Files.writeString(
                home.resolve("key.pub"), TestSealKey.generate().publicPem());
        try (Confab pod = start("pod", bucket).awaitReady(PATIENCE)) {
            String seal = "sealing set --yes --seeds " + pod.status().address();
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(run(seal + " a " + key + " --json").out())
                                    .contains("\"backedUp\":true"));

            s3.denied.add(bucket);
            Ended unsaved = run(seal + " b " + key);
            await().atMost(PATIENCE)
                    .until(() ->
                            !pod.map("app").put("plain", "v").join().warnings().isEmpty());
            assertThat(run("rollout start app key=v --steps 50% --requests --seeds " + address)
                            .err())
                    .contains("nothing is backed up now");
            s3.denied.clear();

            assertThat(unsaved.exitCode()).isZero();
            assertThat(unsaved.err()).containsOnlyOnce("in effect but not backed up");
        }
    }

    private Confab start(String name, String backups) {
        return Confab.start(ConfabOptions.builder()
                .cluster("shop")
                .node(name)
                .listen(address)
                .discovery(() -> List.of(Address.parse(address)))
                .founders(1)
                .dataDirectory(home.resolve(name))
                .backups(backups)
                .build());
    }

    private Ended restore(String file, String directory) {
        return run("restore " + file + " --node n --data-directory " + home.resolve(directory));
    }

    private Ended run(String line) {
        return ShopCluster.run(
                "", false, Map.of("HOME", home.toString(), "CONFAB_CLUSTER", "shop"), line.split(" ", -1));
    }
}
