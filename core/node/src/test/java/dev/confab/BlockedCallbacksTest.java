package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.concurrent.CallbackQueue;
import dev.confab.internal.node.NodeAccess;
import dev.confab.replica.BoundExceededException;
import dev.confab.settings.Setting;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Code of the application that blocks harms nobody else, whatever called it. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
final class BlockedCallbacksTest {

    private static final Duration SOON = Duration.ofSeconds(4);

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap orders = confab.map("prod/orders");
    private final CountDownLatch gate = new CountDownLatch(1);
    private final AtomicInteger blocked = new AtomicInteger();

    @AfterEach
    void close() {
        gate.countDown();
        confab.close();
    }

    /** Proves that as many callbacks as one likes may wait for a second call, and for what depends on that. */
    @Test
    void shouldCompleteWhatACallbackWaitsFor() {
        List<Supplier<CompletableFuture<?>>> calls = List.of(
                () -> orders.put("a", "1"),
                confab::sync,
                () -> confab.awaitAtLeast(confab.token(), SOON),
                () -> orders.label("label-" + blocked.incrementAndGet()),
                () -> confab.demote("nobody").handle((done, failure) -> done));
        for (Supplier<CompletableFuture<?>> call : calls) {
            List<CompletableFuture<?>> all = new ArrayList<>();
            for (int i = 0; i < 2 * CallbackQueue.BLOCKED_MAX / calls.size(); i++) {
                all.add(call.get().thenApply(done -> orders.put("b", "2").join()));
                all.add(call.get()
                        .thenApply(done ->
                                orders.put("b", "2").thenApply(more -> more).join()));
            }
            assertThat(CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)))
                    .succeedsWithin(Duration.ofSeconds(10));
        }
    }

    @Test
    void shouldAnswerOthersWhileWhatDependsOnAWriteBlocks() {
        // given
        blockFutures(1);
        await().until(() -> blocked.get() > 0);
        // when
        CompletableFuture<String> other = orders.put("c", "3").thenApply(done -> "told");
        // then
        assertThat(orders.put("c", "4")).succeedsWithin(SOON);
        assertThat(other).succeedsWithin(SOON).isEqualTo("told");
        await().untilAsserted(() -> assertThat(confab.status().problem().orElse("none"))
                .contains("what depends on a future", "thread confab-", "BlockedCallbacksTest"));
        // when
        gate.countDown();
        // then
        await().until(() -> confab.status().problem().isEmpty());
    }

    @Test
    void shouldWakeThoseWhoWaitAndRefuseNewCallsWhenTooManyBlock() {
        // given: the node loop waits, so that no callback blocks before all writes are submitted
        CompletableFuture<Void> submitted = new CompletableFuture<>();
        NodeAccess.CONFAB.get().node(confab).later(Duration.ZERO, submitted::join);
        await().until(() -> submitted.getNumberOfDependents() > 0);
        blockFutures(10 * CallbackQueue.BLOCKED_MAX);
        // when
        CompletableFuture<?> before = orders.put("c", "3");
        submitted.complete(null);
        // then
        assertThat(before).succeedsWithin(SOON);
        await().until(() -> blocked.get() > CallbackQueue.BLOCKED_MAX);
        await().untilAsserted(() -> assertThatThrownBy(orders.put("c", "4")::join)
                .hasCauseInstanceOf(BoundExceededException.class)
                .hasMessageContaining("nothing was done: code of the application does not return")
                .hasMessageContaining("BlockedCallbacksTest"));
        // when
        gate.countDown();
        // then
        await().untilAsserted(() -> assertThat(orders.put("c", "5")).succeedsWithin(SOON));
    }

    @Test
    void shouldCallOtherListenersWhileSomeBlock() {
        // given
        Setting<String> setting = confab.layered("prod", "orders").setting("c", String.class, "none");
        AtomicInteger told = new AtomicInteger();
        for (int i = 0; i < 10; i++) {
            orders.listen(Watch.key("a"), event -> block());
        }
        orders.listen(Watch.key("c"), event -> told.incrementAndGet());
        setting.onChange((before, after) -> told.incrementAndGet());
        orders.put("a", "1").join();
        await().until(() -> blocked.get() >= 3);
        // when
        orders.put("c", "3").join();
        // then
        await().until(() -> told.get() == 2);
        await().untilAsserted(() ->
                assertThat(confab.status().problem().orElse("none")).contains("a listener"));
    }

    /** Makes that many callbacks block. One whose write was answered already would run here: another is made in its place. */
    private void blockFutures(int count) {
        Thread here = Thread.currentThread();
        AtomicInteger ranHere = new AtomicInteger();
        for (int i = 0; i < count + ranHere.get(); i++) {
            orders.put("a", "" + i).thenRun(() -> {
                if (Thread.currentThread() == here) {
                    ranHere.incrementAndGet();
                } else {
                    block();
                }
            });
        }
    }

    private void block() {
        blocked.incrementAndGet();
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
