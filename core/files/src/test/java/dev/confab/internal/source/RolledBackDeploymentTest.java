package dev.confab.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.internal.state.State;
import dev.confab.model.ImportMode;
import dev.confab.model.NoQuorumException;
import dev.confab.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pods with new names bring files that never change, in virtual time. */
@Tag("slow")
final class RolledBackDeploymentTest {

    private static final int PATIENCE_SECONDS = 3;
    private static final int SETTLED_SECONDS = 12;

    private final Village village;
    private final Map<Village.Node, Integer> releases = new HashMap<>();

    RolledBackDeploymentTest(@TempDir Path home) {
        village = new Village(home);
    }

    @Test
    void shouldPublishTheEarlierFilesOnceTheLastNodeWithTheLaterOnesHasClosed() throws IOException {
        Village.Node publisher = deployTwoReleases();
        Village.Node other = settled(2);
        Village.Node earlier = settled(1);
        settled(1);

        close(publisher);
        assertThat(published()).isEqualTo(2);
        assertThat(problemOf(earlier)).contains(other.node() + " may have them", "publishNow()");
        close(other);

        assertThat(published()).isEqualTo(1);
        assertThat(village.commits).hasSize(3);
        assertThat(earlier.filePublisher.status().isPublished()).isTrue();
        assertThat(earlier.filePublisher.status().problem()).isEmpty();
    }

    @Test
    void shouldLetTheLaterFilesWinAgainAndNotTakeOverTwice() throws IOException {
        close(deployTwoReleases());
        Village.Node earlier = settled(1);
        assertThat(published()).isEqualTo(1);

        close(settled(2));

        assertThat(published()).isEqualTo(2);
        assertThat(village.commits).hasSize(4);
        assertThat(problemOf(earlier)).contains("this node was already running");
    }

    @Test
    void shouldLetALaterNodeWinThatStartedBetweenTheQuestionAndTheWrite() throws IOException {
        close(deployTwoReleases());
        village.isHolding = true;
        settled(1);
        settled(2);

        village.release();
        assertThat(published()).isEqualTo(1);
        village.passSeconds(SETTLED_SECONDS);

        assertThat(published()).isEqualTo(2);
        assertThat(village.commits).hasSize(4);
    }

    @Test
    void shouldNotTakeOverFromAPublicationThatALaggingNodeHasNotSeen() throws IOException {
        close(deployTwoReleases());
        State seen = village.state();
        close(settled(3));
        Village.Node lagging = start(1);
        lagging.lagsAt = seen;

        village.passSeconds(SETTLED_SECONDS);
        lagging.lagsAt = null;
        village.passSeconds(4 * SETTLED_SECONDS);

        assertThat(published()).isEqualTo(3);
        assertThat(problemOf(lagging)).contains("this node was already running");
    }

    @Test
    void shouldTakeOverOnANodeThatStartsWithAnOldCopyFromItsDisk() throws IOException {
        close(settled(1));
        State onDisk = village.state();
        close(settled(2));
        Village.Node restarted = start(1);
        restarted.lagsAt = onDisk;
        restarted.catchesUpBySync = true;

        village.passSeconds(1);
        restarted.lagsAt = null;
        village.passSeconds(SETTLED_SECONDS);

        assertThat(published()).isEqualTo(1);
    }

    @Test
    void shouldNotTakeOverWhileANodeWithFilesBetweenRuns() throws IOException {
        deployTwoReleases();
        close(settled(3));

        settled(1);

        assertThat(published()).isEqualTo(3);
    }

    @Test
    void shouldTakeOverOnceALeaderAnswersAgain() throws IOException {
        close(deployTwoReleases());
        village.failure = new NoQuorumException("no leader answered", null);
        settled(1);

        village.failure = null;
        village.passSeconds(SETTLED_SECONDS);

        assertThat(published()).isEqualTo(1);
    }

    @Test
    void shouldAskOnceAMinuteInTheEnd() throws IOException {
        deployTwoReleases().isCutOff = true;
        Village.Node earlier = start(1);
        village.passSeconds(600);
        village.questions = 0;

        village.passSeconds(300);

        assertThat(village.questions).isEqualTo(5);
        assertThat(earlier.problems).hasSize(1);
    }

    /** Pods of three releases start, close, are cut off and return in any order. */
    @SeededTest(5)
    void shouldGoBackOnlyForALaterStartAndAfterAllHaveClosed(long seed) throws IOException {
        Random random = new Random(seed);
        List<Village.Node> running = new ArrayList<>();
        Map<String, Integer> commitsAtStart = new HashMap<>();
        List<Integer> history = new ArrayList<>(List.of(0));
        int displaced = 0;
        for (int move = 0; move < 60; move++) {
            if (running.size() <= random.nextInt(4)) {
                Village.Node pod = start(1 + random.nextInt(3));
                commitsAtStart.put(pod.node(), village.commits.size());
                running.add(pod);
            } else {
                Village.Node pod = running.get(random.nextInt(running.size()));
                if (pod.isCutOff || random.nextInt(5) == 0) {
                    pod.isCutOff = !pod.isCutOff;
                } else {
                    pod.filePublisher.close();
                    running.remove(pod);
                }
            }
            for (int tick = 1 + random.nextInt(80); tick > 0; tick--) {
                village.pass(Duration.ofMillis(100));
                while (history.size() <= village.commits.size()) {
                    int earlierCommits = history.size() - 1;
                    int before = history.get(earlierCommits);
                    String author = village.commits.get(earlierCommits).cause().node();
                    int now = running.stream()
                            .filter(pod -> pod.node().equals(author))
                            .mapToInt(this::releaseOf)
                            .sum();
                    boolean isTakeover = history.contains(now) && now != displaced;
                    if (isTakeover) {
                        assertThat(commitsAtStart).as("seed " + seed).containsEntry(author, earlierCommits);
                        assertThat(running).as("seed " + seed).noneMatch(pod -> releaseOf(pod) == before);
                    }
                    displaced = isTakeover ? before : 0;
                    history.add(now);
                }
            }
        }
        assertThat(village.commits.size()).as("seed " + seed).isLessThanOrEqualTo(2 * releases.size());

        running.forEach(pod -> {
            pod.isCutOff = false;
            pod.filePublisher.close();
        });
        int last = 1 + random.nextInt(3);
        settled(last);
        assertThat(published()).as("seed " + seed).isEqualTo(last);
    }

    /** Returns the only running node, which has published release 2. */
    private Village.Node deployTwoReleases() throws IOException {
        Village.Node first = settled(1);
        Village.Node second = settled(2);
        close(first);
        return second;
    }

    private Village.Node start(int release) throws IOException {
        Village.Node pod =
                village.file(ImportMode.REPLACE, options -> options.patience(Duration.ofSeconds(PATIENCE_SECONDS)));
        pod.write("orders.properties", "n=" + release + "\n");
        releases.put(pod, release);
        return pod;
    }

    private Village.Node settled(int release) throws IOException {
        Village.Node pod = start(release);
        village.passSeconds(SETTLED_SECONDS);
        return pod;
    }

    private void close(Village.Node pod) {
        pod.filePublisher.close();
        village.passSeconds(SETTLED_SECONDS);
    }

    private int releaseOf(Village.Node pod) {
        return releases.getOrDefault(pod, 0);
    }

    private int published() {
        return Integer.parseInt(village.value("prod/acme/orders", "n"));
    }

    private static String problemOf(Village.Node pod) {
        return pod.filePublisher.status().problem().map(SourceProblem::message).orElse("");
    }
}
