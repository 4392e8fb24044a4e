package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.testing.SmallDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows what a node does that is started again on a disk that it cannot write: it reads and follows, and votes when it can write. */
@Tag("slow")
class NoSpaceTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    @TempDir
    Path place;

    private SmallDisk disk;

    @BeforeEach
    void mount() {
        disk = SmallDisk.mount(place, 32);
        try (Confab confab = start()) {
            confab.map("orders").within(LONG).put("limit", "1").join();
        }
    }

    @AfterEach
    void unmount() {
        if (disk != null) {
            disk.close();
        }
    }

    private Confab start() {
        return Confab.start(ConfabOptions.builder()
                .cluster("test")
                .node("a")
                .dataDirectory(place.resolve("a"))
                .liveStartWithin(Duration.ZERO)
                .build());
    }

    @Test
    void shouldReadFromAFullDiskAndVoteWhenItHasSpaceAgain() throws IOException {
        disk.fill();

        try (Confab confab = start()) {
            shouldOnlyRead(confab, "free space there");
            disk.free();
            shouldWriteAgain(confab);
        }
    }

    @Test
    void shouldReadFromAReadOnlyDiskAndVoteWhenItIsMountedForWriting() {
        disk.readOnly(true);

        try (Confab confab = start()) {
            shouldOnlyRead(confab, "mount it for writing");
            disk.readOnly(false);
            shouldWriteAgain(confab);
        }
    }

    private static void shouldOnlyRead(Confab confab, String advice) {
        confab.awaitReady(LONG);
        assertThat(confab.map("orders").get("limit")).contains("1");
        assertThat(confab.status().isVoter()).isFalse();
        assertThat(confab.status().problem())
                .hasValueSatisfying(problem -> assertThat(problem)
                        .contains("dataDirectory must be writable")
                        .contains(advice));
    }

    private static void shouldWriteAgain(Confab confab) {
        confab.map("orders").within(LONG).put("limit", "2").join();
        assertThat(confab.status().isVoter()).isTrue();
        await().atMost(LONG).until(() -> confab.status().problem().isEmpty());
    }
}
