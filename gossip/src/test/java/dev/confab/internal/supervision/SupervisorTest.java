package dev.confab.internal.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SupervisorTest {

    private final OutOfMemoryError noHeap = new OutOfMemoryError("Java heap space");
    private long now;
    private final Supervisor supervisor = new Supervisor("a", () -> now);
    private final Vitals part = supervisor.watch("the part");

    @Test
    void shouldRepairWithBackOffUntilThePartWorks() {
        List<Long> millis = new ArrayList<>();
        supervisor.addRepair(() -> {
            millis.add(now / 1_000_000);
            if (millis.size() == 7) {
                part.repaired();
            }
        });

        part.broke(noHeap);

        assertThat(supervisor.problem().orElseThrow()).contains("the part is being repaired");
        heal();
        assertThat(millis).containsExactly(100L, 300L, 700L, 1_500L, 3_100L, 5_100L, 7_100L);
        assertThat(supervisor.repair()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldRepeatARepairThatFailsAndRunTheOthersMeanwhile() {
        List<String> runs = new ArrayList<>();
        supervisor.addRepair(() -> {
            if (runs.isEmpty()) {
                throw noHeap;
            }
            runs.add("first");
        });
        supervisor.addRepair(() -> runs.add("second"));

        part.whenComplete(CompletableFuture.completedFuture(1), (result, failure) -> {
            throw noHeap;
        });
        heal();

        assertThat(runs).containsExactly("second", "first", "second");
    }

    @ParameterizedTest
    @CsvSource({
        "Java heap space, heap",
        "Metaspace, metaspace",
        "Cannot reserve 9 bytes of direct buffer memory, direct memory",
        "failed to allocate 9 byte(s) of direct memory, direct memory",
        "unable to create native thread: possibly out of memory, threads"
    })
    void shouldNameTheShortage(String message, String resource) {
        part.failed(new CompletionException(new OutOfMemoryError(message)));

        assertThat(supervisor.problem().orElseThrow()).contains("ran out of " + resource + ";");
        assertThat(supervisor.loss()).isEmpty();
    }

    @Test
    void shouldHealAfterAShortageOfDescriptorsButNotAfterABug() {
        part.failed(new IllegalStateException("on purpose"));
        assertThat(supervisor.isWell()).isTrue();

        part.failed(new UncheckedIOException(new IOException("a: Too many open files")));
        assertThat(supervisor.problem().orElseThrow()).contains("ran out of file descriptors");
    }

    @Test
    void shouldNoteAFailureWithoutAllocating() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long leastBytes = Long.MAX_VALUE; // the JVM itself allocates when it links or compiles

        for (int i = 0; i < 10; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            part.failed(noHeap);
            part.broke(noHeap);
            leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertThat(leastBytes).isZero();
    }

    @Test
    void shouldReportAStallOnlyWhileItLasts() {
        part.busy();
        now += Supervisor.STALL.toNanos();
        assertThat(supervisor.isWell()).isTrue();

        now++;
        assertThat(supervisor.problem().orElseThrow()).contains("the part has been stalled for 10 s at ");
        assertThat(supervisor.loss()).isEmpty();

        part.idle();
        assertThat(supervisor.problem()).isEmpty();
    }

    @Test
    void shouldCountAFailedInitializerAsALossButNotAMissingClass() {
        part.failed(new NoClassDefFoundError("a/B"));
        assertThat(supervisor.loss()).isEmpty();

        part.failed(new NoClassDefFoundError("Could not initialize class a.B"));
        part.close();
        assertThat(supervisor.loss().orElseThrow()).contains("a.B", "restart the process");
    }

    @Test
    void shouldRunTheTaskOfAPoolOnceThereAreThreadsAgain() {
        AtomicBoolean hasThreads = new AtomicBoolean();
        SupervisedPool pool = new SupervisedPool(supervisor, "the pool", 1, task -> {
            if (!hasThreads.get()) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return new Thread(task);
        });
        CompletableFuture<Void> ran = new CompletableFuture<>();
        pool.execute(() -> ran.complete(null));

        hasThreads.set(true);
        heal();

        assertThat(ran).succeedsWithin(Duration.ofSeconds(30));
        pool.end();
    }

    private void heal() {
        for (int round = 0; round < 20 && !supervisor.isWell(); round++) {
            long pause = supervisor.repair();
            now += pause;
        }
        assertThat(supervisor.problem()).isEmpty();
    }
}
