package dev.confab.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proves that the node loop never waits for the disk: while it does, writes miss their deadlines. */
class LoopTest {

    private static final List<String> DISK = List.of("jdk.FileRead", "jdk.FileWrite", "jdk.FileForce");

    @TempDir
    Path home;

    @Test
    @Tag("system")
    void shouldNotTouchTheDiskWhileAGroupIsFoundedAndANodeBecomesAVoter() throws IOException {
        try (Recording recording = new Recording()) {
            DISK.forEach(event ->
                    recording.enable(event).withThreshold(Duration.ZERO).withStackTrace());
            recording.start();

            try (TestCluster cluster = TestCluster.of(home, 2).startAll();
                    Confab guest = Confab.start(guest(cluster.addresses()))) {
                cluster.node(0).map("orders").put("limit", "1").join();
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> guest.status().isVoter());
            }

            assertThat(touchedBy("-disk", recording)).isNotEmpty();
            assertThat(touchedBy("-loop", recording)).isEmpty();
        }
    }

    private ConfabOptions guest(List<String> seeds) {
        return ConfabOptions.builder()
                .cluster("test")
                .node("guest")
                .seeds(seeds)
                .dataDirectory(home.resolve("guest"))
                .build();
    }

    /** Where threads of that purpose read, wrote or forced files of a node; classes are read from elsewhere. */
    private List<String> touchedBy(String purpose, Recording recording) throws IOException {
        Path file = home.resolve(purpose + ".jfr");
        recording.dump(file);
        return RecordingFile.readAllEvents(file).stream()
                .filter(event -> event.getThread() != null
                        && String.valueOf(event.getThread().getJavaName()).endsWith(purpose)
                        && String.valueOf(event.getString("path")).startsWith(home.toString()))
                .map(LoopTest::describe)
                .distinct()
                .toList();
    }

    private static String describe(RecordedEvent event) {
        Stream<String> frames = event.getStackTrace().getFrames().stream()
                .map(frame -> frame.getMethod().getType().getName() + "."
                        + frame.getMethod().getName())
                .filter(frame -> frame.startsWith("dev.confab"));
        return event.getEventType().getName() + " by " + frames.limit(6).toList();
    }
}
