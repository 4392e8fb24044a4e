package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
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
@Tag("cluster")
final class FirstStartTest {

    @TempDir
    private Path place;

    @TempDir
    private Path elsewhere;

    @Test
    void shouldNameADiskThatHasNoRoomForTheLog() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(place, 32);
                TestCluster cluster = TestCluster.of(place, 3)) {
            disk.fillBut(1 << 20);
            Confab first = cluster.start(0);
            cluster.start(1);
            cluster.start(2);

            awaitNoSpace(first);
            disk.free();

            assertThat(first.awaitReady(TestCluster.PATIENCE).status().isVoter())
                    .isTrue();
        }
    }

    @Test
    void shouldNameADiskThatHasNoRoomForTheFounders() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(place, 32);
                TestCluster cluster = TestCluster.of(place, 2);
                Confab first = cluster.start(0)) {
            disk.fill();
            try (Confab second = Confab.start(
                    cluster.tuned(options -> options.dataDirectory(elsewhere)).options(1))) {

                awaitNoSpace(first);
                disk.free();

                assertThat(second.awaitReady(TestCluster.PATIENCE).status().voters())
                        .hasSize(2);
            }
        }
    }

    private static void awaitNoSpace(Confab node) {
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(() -> node.awaitReady(Duration.ZERO))
                        .hasMessageContaining("it waits for: a working disk")
                        .hasMessageContaining("No space left"));
    }
}
