package dev.confab.faulttest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.Minio;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A backup and a restore of ten times the default history, or of {@code -DhistoryMib=N}. Needs about 5 GB of disk. */
@Tag("soak")
final class LongHistoryTest {
    private static final int HISTORY_MIB = Integer.getInteger("historyMib", 640);

    private long stepNanos;

    @Test
    void shouldBackUpAndRestoreInTheHeapThatTheGuideGives(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home)
            throws IOException {
        try (Minio minio = new Minio(home.resolve("minio"));
                Prefix bucket = new Prefix(minio)) {
            Pod.Template pods =
                    new Pod.Template(home, bucket.location(), HISTORY_MIB, Pod.PATIENCE, minio.environment());
            try (Pod founder = pods.start("founder")) {
                long early = founder.put("early");
                String earlyValues = founder.values();
                stepNanos = System.nanoTime();
                founder.fillHistory();
                String values = founder.values();
                report("wrote a history of " + HISTORY_MIB + " MiB in a heap of " + pods.heapMib() + " MiB");

                founder.closeInOrder();
                report("closed with " + bucket.list(".backup"));
                assertThat(bucket.newest(".backup")).matches(backup -> backup.hasHistoryOf(HISTORY_MIB));

                try (Pod successor = pods.start("successor")) {
                    report("started a successor");
                    assertThat(successor.values()).isEqualTo(values);
                    assertThat(successor.valuesAt(early)).isEqualTo(earlyValues);
                    report("read revision " + early);
                }
            }
        }
    }

    private void report(String step) {
        long now = System.nanoTime();
        System.out.printf(Locale.ROOT, "%6.1f s: %s%n", (now - stepNanos) / 1e9, step);
        stepNanos = now;
    }
}
