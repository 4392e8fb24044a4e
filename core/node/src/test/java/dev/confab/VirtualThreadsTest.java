package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.confab.settings.Setting;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests on virtual threads. Before JDK 24, one that waits for a monitor keeps its carrier, and so stalls nobody. */
@EnabledForJreRange(minVersion = 24)
class VirtualThreadsTest {

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap shop = confab.map("shop");
    private final Semaphore writes = new Semaphore(100);

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    @Tag("slow")
    void shouldWriteAndBeRefusedAsOnAnyThread() throws Exception {
        ExecutorService requests = virtualThreads();
        requests.submit(() -> {
                    assertThat(shop.put("limit", "1").join().revision())
                            .isEqualTo(confab.token().revision());
                    assertThatIllegalArgumentException()
                            .isThrownBy(() -> confab.awaitApplied(1, 7, Duration.ofSeconds(1)));
                })
                .get();
        requests.shutdown();
    }

    @ParameterizedTest
    @ValueSource(strings = {"layered", "listen", "onChange", "put", "status"})
    @Tag("alone")
    void shouldApplyWritesWhileMoreRequestsComeThanTheCoresCanServe(String call) throws Exception {
        Setting<Integer> limit = shop.setting("limit", Integer.class, 0);
        Runnable work = Map.<String, Runnable>of(
                        "layered", () -> confab.layered("shop").setting("limit", Integer.class, 0),
                        "listen",
                                () -> shop.listen(Watch.key("limit"), event -> {})
                                        .close(),
                        "onChange", () -> limit.onChange((before, now) -> {}).close(),
                        "put", this::putUnlessManyWait,
                        "status", confab::status)
                .get(call);
        AtomicBoolean isOver = new AtomicBoolean();
        ExecutorService requests = virtualThreads();
        for (int i = 0; i < 10_000 * Runtime.getRuntime().availableProcessors(); i++) {
            requests.execute(() -> serve(work, isOver));
        }
        try {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
            for (int value = 1; System.nanoTime() < end; value++) {
                assertThat(shop.put("limit", "" + value)).succeedsWithin(Duration.ofSeconds(2));
            }
        } finally {
            isOver.set(true);
            requests.shutdown();
            assertThat(requests.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private void putUnlessManyWait() {
        if (writes.tryAcquire()) {
            confab.map("other").put("key", "value").whenComplete((outcome, failure) -> writes.release());
        }
    }

    /** Ten calls, and a millisecond of computing. */
    private static void serve(Runnable work, AtomicBoolean isOver) {
        for (int i = 0; i < 10 && !isOver.get(); i++) {
            work.run();
            long until = System.nanoTime() + 100_000;
            while (System.nanoTime() < until) {
                Thread.onSpinWait();
            }
        }
    }

    private static ExecutorService virtualThreads() throws ReflectiveOperationException {
        return (ExecutorService)
                Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
    }
}
