package dev.confab.faulttest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.faulttest.backup.RequestFaults.Fault;
import dev.confab.history.HistoryOptions;
import dev.confab.testing.Minio;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * If the store can take the values within {@code closeWithin}, an orderly close saves them, however long the history is and whatever an
 * earlier upload is doing. {@code -Drounds=N} runs more rounds, and {@code -Dseed=N} names the first; even seeds use TLS.
 */
@Tag("alone")
final class LastBackupTest {
    private static final int HISTORY_MIB = (int) (HistoryOptions.DEFAULT.bytesMax() >> 20);

    /** The default with {@code founders}. */
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(20);

    private static Minio minio;
    private static Prefix original;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    @BeforeAll
    static void closeAClusterWithAFullHistory(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path shared)
            throws IOException {
        minio = new Minio(shared.resolve("minio"));
        original = new Prefix(minio);
        Pod.Template pods =
                new Pod.Template(shared, original.location(), HISTORY_MIB, Pod.PATIENCE, minio.environment());
        try (Pod founder = pods.start("founder", "-Xmx384m")) { // a burst of large writes needs more heap
            founder.fillHistory();
            founder.closeInOrder();
        }
        assertThat(original.newest(".backup")).matches(backup -> backup.hasHistoryOf(HISTORY_MIB));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(original).ifPresent(Prefix::close);
        Optional.ofNullable(minio).ifPresent(Minio::close);
    }

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Long.getLong("rounds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldSaveEveryAcknowledgedWriteAtAnOrderlyClose(long seed) throws Exception {
        RequestFaults faults = new RequestFaults(seed);
        try (Prefix bucket = copyOfOriginal();
                FaultyProxy proxy = new FaultyProxy(minio, faults, seed % 2 == 0, home.resolve("proxy"));
                Pod pod = pods(bucket, proxy.environment()).start("closing", proxy.trustFlags())) {
            await("the backup with which a generation begins")
                    .atMost(Duration.ofMinutes(2))
                    .until(faults::hasUploadBegun);
            faults.extendToAllRequests();
            pod.put("first");
            long acknowledged = pod.put("last");
            String values = pod.values();

            pod.closeInOrder();

            assertThat(values).contains("first", "last", "table-0", "table-1");
            assertSaved(bucket, acknowledged);
            proxy.deliverLate(Fault.SILENT_AND_LATE);
            proxy.deliverLate(Fault.RESET_AND_LATE);
            assertSaved(bucket, acknowledged);
            assertSuccessorHas(values, bucket);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ", logs in " + home + ": " + e.getMessage() + "\n" + faults, e);
        }
    }

    private void assertSuccessorHas(String values, Prefix bucket) throws IOException {
        Prefix.Stored newest = bucket.newest(".backup");
        boolean hasHistory = newest.hasHistoryOf(HISTORY_MIB);
        if (!hasHistory) {
            // With more than ten backups the successor prunes, and those with the history are the oldest.
            for (int day = 10; day < 20; day++) {
                bucket.copy(newest, bucket, newest.name().replaceFirst("\\d{8}T", "202001" + day + "T"));
            }
        }
        try (Pod successor = pods(bucket, minio.environment()).start("successor")) {
            assertThat(successor.values()).isEqualTo(values);
            long acknowledged = successor.put("next");

            successor.closeInOrder();

            assertThat(successor.log()).content().contains("continues the cluster");
            assertSaved(bucket, acknowledged);
        }
    }

    private static void assertSaved(Prefix bucket, long acknowledged) {
        assertThat(bucket.newest(".backup").revision())
                .as("the revision of the newest backup")
                .isGreaterThanOrEqualTo(acknowledged);
        assertThat(bucket.heartbeat()).contains("continuable=true");
        assertThat(bucket.list(".backup")).as("a full backup").anyMatch(backup -> backup.hasHistoryOf(HISTORY_MIB));
    }

    private static Prefix copyOfOriginal() {
        Prefix copy = new Prefix(minio);
        Stream.of(".backup", ".heartbeat")
                .map(original::newest)
                .forEach(file -> original.copy(file, copy, file.name()));
        return copy;
    }

    private Pod.Template pods(Prefix bucket, Map<String, String> environment) {
        return new Pod.Template(home, bucket.location(), HISTORY_MIB, CLOSE_WITHIN, environment);
    }
}
