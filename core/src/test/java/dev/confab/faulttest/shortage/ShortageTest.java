package dev.confab.faulttest.shortage;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Real shortages in one cluster of processes, on all voters at once and on one node. A failure keeps the nodes' logs. */
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ShortageTest {

    private static final Duration HOLD = Duration.ofMillis(Long.getLong("shortage.millis", 1500));

    /** The checks leave it as the leader. */
    private static final List<String> LEADER = CheckedCluster.VOTERS.subList(2, 3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path home;

    private static ShortageProcesses processes;
    private static boolean isHealthy;

    @BeforeAll
    static void create() throws IOException {
        processes = new ShortageProcesses(home);
    }

    @AfterAll
    static void close() {
        if (processes != null) {
            processes.close();
        }
    }

    /** Runs first, while the nodes still have threads to start. */
    @Test
    @Order(1)
    void shouldHealAfterAShortageOfThreads() {
        assumeTrue(
                processes.canLimitThreads(), "no limit of threads binds root, and setpriv cannot run Java as nobody");
        assertHeals(Resource.THREADS, CheckedCluster.NODES);
        assertHeals(Resource.THREADS, LEADER);
    }

    @Test
    void shouldHealAfterAShortageOfHeap() {
        assertHeals(Resource.HEAP, CheckedCluster.VOTERS);
        assertHeals(Resource.HEAP, List.of(Application.FOLLOWER));
    }

    @Test
    void shouldHealAfterAShortageOfDirectMemory() {
        assertHeals(Resource.DIRECT_MEMORY, CheckedCluster.VOTERS);
        assertHeals(Resource.DIRECT_MEMORY, LEADER);
    }

    @Test
    void shouldHealAfterAShortageOfDescriptors() {
        assertHeals(Resource.DESCRIPTORS, CheckedCluster.VOTERS);
        assertHeals(Resource.DESCRIPTORS, LEADER);
    }

    private static void assertHeals(Resource resource, List<String> nodes) {
        if (!isHealthy) { // one failure must not fail the other tests
            processes.start(CheckedCluster.NODES);
        }
        isHealthy = false;
        processes.exhaust(resource, nodes, HOLD);
        String title = resource + " of " + nodes;
        long start = System.nanoTime();
        try {
            processes.cluster().assertHealed(ShortageProcesses.HEALING_MAX, CheckedCluster.VOTERS);
        } catch (AssertionError e) {
            throw new AssertionError(title + ", logs in " + home + ": " + e.getMessage(), e);
        }
        isHealthy = true;
        System.out.println(title + ": healed in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) + " ms");
    }
}
