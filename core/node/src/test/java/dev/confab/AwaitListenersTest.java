package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.settings.Decoder;
import dev.confab.settings.Setting;
import dev.confab.watch.Delivery;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A test of an application sees what listeners did without a pause. */
@Tag("slow")
final class AwaitListenersTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap orders = confab.map("prod/orders");
    private final List<String> told = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldReturnWhenSlowListenersWereToldOfEveryWrite() {
        // given
        ExecutorService own = Executors.newSingleThreadExecutor();
        orders.listen(Watch.key("n"), event -> tell("every"));
        orders.listen(Watch.prefix("n").mode(Delivery.LATEST).on(own), event -> tell("latest"));
        Decoder<String> slow = text -> {
            pause();
            return text;
        };
        Setting<String> setting = orders.setting("n", slow, "none");
        setting.map(value -> value + "!").onChange((before, after) -> tell(after));
        setting.onChange((before, after) -> tell(after), own);
        for (int i = 1; i <= 20; i++) {
            // when
            orders.put("n", "" + i);
            confab.awaitListeners(SOON);
            // then
            assertThat(told).containsExactlyInAnyOrder("every", "latest", i + "!", "" + i);
            told.clear();
        }
        own.shutdown();
    }

    @Test
    void shouldWaitForNobodyWhereNobodyListens() {
        assertThat(confab.awaitListeners(SOON)).isSameAs(confab);
    }

    @Test
    void shouldNameTheListenerThatDoesNotReturn() {
        CountDownLatch gate = new CountDownLatch(1);
        orders.listen(Watch.key("n"), event -> await(gate));
        orders.put("n", "1").join();

        assertThatThrownBy(() -> confab.awaitListeners(Duration.ofSeconds(2)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(
                        "after PT2S node node still waits for a listener of prod/orders (key n, EVERY_CHANGE);");
        gate.countDown();
        confab.awaitListeners(SOON);
    }

    @Test
    void shouldNotWaitForAListenerOfANodeThatIsClosed() {
        // given
        CountDownLatch called = new CountDownLatch(1);
        CountDownLatch gate = new CountDownLatch(1);
        orders.setting("n", String.class, "none").onChange((before, after) -> {
            called.countDown();
            await(gate);
        });
        orders.put("n", "1").join();
        await(called);
        CompletableFuture<Confab> waiting =
                CompletableFuture.supplyAsync(() -> confab.awaitListeners(Duration.ofMinutes(1)));
        Awaitility.await()
                .during(Duration.ofMillis(100))
                .until(() -> !waiting.isDone()); // it waits for the listener by now
        // when
        CompletableFuture<Void> closing = CompletableFuture.runAsync(confab::close);
        // then
        assertThat(waiting).failsWithin(SOON).withThrowableThat().withMessageContaining("closed");
        gate.countDown();
        closing.join();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tell(String what) {
        pause();
        told.add(what);
    }

    private static void pause() {
        LockSupport.parkNanos(2_000_000);
    }
}
