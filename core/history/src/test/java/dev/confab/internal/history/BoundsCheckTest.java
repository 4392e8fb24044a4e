package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.testing.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter that gets 100 commits, a second apart, from a peer and then from its disk. */
final class BoundsCheckTest {

    @TempDir
    Path home;

    private final Clockwork disk = new Clockwork();
    private final Shop shop = new Shop(null, HistoryOptions.DEFAULT, (task, delay) -> task.run());

    @BeforeEach
    void write() {
        IntStream.range(0, 100).forEach(i -> shop.put("prod", "k", i + "v".repeat(500)));
    }

    @Test
    void shouldWarnOnceAtEachStart() {
        assertThat(warnings(HistoryOptions.DEFAULT.commits(70)))
                .hasSize(2)
                .allMatch(line -> line.contains("at least history.commits=100,"));
    }

    @Test
    void shouldNameEachBoundThatIsTooSmall() {
        assertThat(warnings(HistoryOptions.DEFAULT.age(Duration.ofSeconds(60)).bytes(80_000)))
                .last()
                .asString()
                .contains("history.age=1d, history.size=1MB");
    }

    @Test
    void shouldNotWarnOfWhatALeaderLeavesBetweenCompactions() {
        assertThat(warnings(HistoryOptions.DEFAULT.commits(89))).isEmpty();
    }

    @Test
    void shouldNotWarnOfWhatTheClusterHasDropped() {
        shop.put(SystemNamespaces.COMPACTIONS, "prod", "90");

        assertThat(warnings(HistoryOptions.DEFAULT.commits(20).age(Duration.ofSeconds(60))))
                .isEmpty();
    }

    private List<String> warnings(HistoryOptions bounds) {
        try (LogCapture log = new LogCapture()) {
            Latecomer voter =
                    new Latecomer(shop, home, bounds, disk, new Neighbours().with("peer", shop.history()::answer));
            voter.history().checkBounds();
            voter.jumpTo(shop.revision());
            disk.pass(History.START_DELAY);
            voter.history().close();
            voter.restart();
            voter.history().checkBounds();
            assertThat(voter.commits("prod")).isNotEmpty();
            return log.lines().stream()
                    .filter(line -> line.contains("its bounds drop"))
                    .toList();
        }
    }
}
