package dev.confab;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.testing.SmallDisk;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first start of a cluster on a disk without room: its nodes name the disk, and go on when it has room. */
@Tag("slow")
final class FirstStartTest {

    @TempDir
    private Path smallDirectory;

    @TempDir
    private Path healthyDirectory;

    @Test
    void shouldNameADiskThatHasNoRoomForTheLog() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(smallDirectory, 32);
                TestCluster cluster = TestCluster.of(smallDirectory, 3)) {
            String noSpace = disk.fillLeaving(1 << 20);
            Confab first = cluster.start(0);
            cluster.start(1);
            cluster.start(2);

            awaitReason(first, "it waits for: its ledger; the disk", noSpace);
            try (Confab follower = Confab.start(ConfabOptions.builder()
                    .cluster("test")
                    .node("follower")
                    .seeds(cluster.addresses())
                    .build())) {
                awaitReason(follower, "the first state from", "check status().problem() on the voters");
            }
            disk.free();

            await().atMost(TestCluster.PATIENCE)
                    .until(() -> first.status().isReady() && first.status().isVoter());
        }
    }

    @Test
    void shouldNameADiskThatHasNoRoomForTheFoundingRecord() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(smallDirectory, 32);
                TestCluster cluster = TestCluster.of(smallDirectory, 2);
                Confab first = cluster.start(0)) {
            String noSpace = disk.fill();
            try (Confab second = Confab.start(cluster.tuned(options -> options.dataDirectory(healthyDirectory))
                    .options(1))) {

                awaitReason(first, "it waits for: its data directory", noSpace);
                disk.free();

                await().atMost(TestCluster.PATIENCE)
                        .until(() -> first.status().isReady() && second.status().isReady());
            }
        }
    }

    private static void awaitReason(Confab node, String... texts) {
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() ->
                        assertThatThrownBy(() -> node.awaitReady(Duration.ZERO)).hasMessageContainingAll(texts));
    }
}
