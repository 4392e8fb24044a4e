package dev.confab.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.supervision.Supervisor;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Code that blocks, real threads, and time that the test advances. */
final class CallbackQueueTest {

    private static final long TAKEOVER_MILLIS = 100;

    private final AtomicLong now = new AtomicLong(-7);
    private final Queue<Alarm> alarms = new ConcurrentLinkedQueue<>();
    private final CallbackThreads threads = new CallbackThreads(
            "n",
            (delay, task) -> alarms.add(new Alarm(now.get() + delay, task)),
            now::get,
            new Supervisor("n", now::get));
    private final CallbackQueue queue = threads.queue("futures", "what depends on a future", 1);
    private final Semaphore returns = new Semaphore(0);
    private final List<Object> done = new CopyOnWriteArrayList<>();

    private record Alarm(long atNanos, Runnable task) {}

    @AfterEach
    void end() {
        returns.release(10_000);
        threads.end(now.get() + TimeUnit.SECONDS.toNanos(10));
    }

    @Test
    void shouldRunTasksInTheirOrder() {
        for (int i = 0; i < 1_000; i++) {
            int number = i;
            queue.offer(() -> done.add(number));
        }

        await().until(() -> done.size() == 1_000);
        assertThat(done).isSorted();
    }

    @Test
    void shouldGoOnWithTheOthersInTheirOrderWhenOneBlocks() {
        // given
        block("first");
        for (int i = 0; i < 100; i++) {
            int number = i;
            queue.offer(() -> done.add(number));
        }
        await().until(() -> done.contains("first"));
        // when
        pass(TAKEOVER_MILLIS);
        // then
        await().until(() -> done.size() == 101);
        assertThat(done.subList(1, 101)).isSorted();
    }

    @Test
    void shouldLeaveATaskAloneThatHoldsUpNobody() {
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        block("first");
        await().until(() -> done.contains("first"));

        pass(4_000);

        assertThat(threads.problem()).isEmpty();
        // the threads of earlier tests may still be ending
        assertThat(Thread.getAllStackTraces().keySet().stream().filter(CallbackQueueTest::isOurs))
                .filteredOn(thread -> !earlier.contains(thread))
                .hasSize(1);
    }

    @Test
    void shouldNameWhatBlocksUntilItReturns() {
        // given
        block("first");
        queue.offer(() -> done.add("second"));
        await().until(() -> done.contains("first"));
        // when
        pass(TAKEOVER_MILLIS);
        pass(2_000);
        // then
        assertThat(threads.problem().orElseThrow())
                .startsWith("code of the application does not return: what depends on a future, for 2 s, in")
                .contains("CallbackQueueTest")
                .contains("thread confab-n-futures");
        // when
        returns.release();
        // then
        await().until(() -> threads.problem().isEmpty());
    }

    /** Two threads plan at the same time: if the earlier look were lost, a task would wait for seconds behind a blocked one. */
    @Test
    void shouldLookAtTheEarliestTimeThatSeveralAskFor() {
        int rounds = 5_000;
        AtomicLongArray earliest = new AtomicLongArray(rounds);
        List<CallbackThreads> planned = IntStream.range(0, rounds)
                .mapToObj(i -> new CallbackThreads(
                        "n",
                        (delay, task) -> earliest.accumulateAndGet(i, delay, (a, b) -> a == 0 ? b : Math.min(a, b)),
                        () -> 0,
                        new Supervisor("n", () -> 0)))
                .toList();
        AtomicInteger arrived = new AtomicInteger();
        CompletableFuture<Void> late = CompletableFuture.runAsync(() -> lookAt(planned, 5_000, arrived));
        lookAt(planned, 50, arrived);
        late.join();

        assertThat(IntStream.range(0, rounds).filter(i -> earliest.get(i) != 50))
                .isEmpty();
    }

    private static void lookAt(List<CallbackThreads> planned, long at, AtomicInteger arrived) {
        for (int i = 0; i < planned.size(); i++) {
            arrived.incrementAndGet();
            // The threads meet only while each has a core; without one, a round would take a whole time slice.
            for (int spins = 0; spins < 10_000 && arrived.get() < 2 * (i + 1); spins++) {
                Thread.onSpinWait();
            }
            planned.get(i).lookAt(at);
        }
    }

    @Test
    void shouldNotStopAnotherQueue() {
        block("first");

        threads.queue("listeners", "a listener", 1).offer(() -> done.add("other"));

        await().until(() -> done.contains("other"));
    }

    @Test
    void shouldReplaceNoMoreThanSoManyAndSaySo() {
        // given
        int most = CallbackQueue.BLOCKED_MAX + 1;
        for (int i = 0; i < most + 5; i++) {
            block(i);
        }
        // when
        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            pass(2);
            return done.size() == most;
        });
        pass(TAKEOVER_MILLIS);
        // then
        assertThat(queue.isStuck()).isTrue();
        assertThat(done).hasSize(most);
        // when
        returns.release();
        // then
        await().until(() -> {
            pass(TAKEOVER_MILLIS);
            return done.size() == most + 1;
        });
    }

    /** Whoever closes a node may have no time for that, and the alarm ends with the node loop. */
    @Test
    void shouldRunWhatWaitsBehindABlockedTaskWhenNobodyWaitsForTheEnd() {
        // given
        block("first");
        queue.offer(() -> done.add("second"));
        await().until(() -> done.contains("first"));
        // when
        assertThat(threads.end(now.get())).isFalse();
        // then
        await().until(() -> {
            now.addAndGet(TimeUnit.MILLISECONDS.toNanos(TAKEOVER_MILLIS));
            return done.contains("second");
        });
    }

    @Test
    void shouldInterruptWhatHangsButNotWhoEndsIt() {
        // given
        CallbackQueue listeners = threads.queue("listeners", "a listener", 2);
        listeners.offer(() -> {
            done.add("hangs");
            done.add(returns.tryAcquire() ? "returned" : hang());
        });
        await().until(() -> done.contains("hangs"));
        // when
        listeners.offer(() -> {
            listeners.endNow();
            done.add("ended it, interrupted: " + Thread.currentThread().isInterrupted());
        });
        // then
        await().until(() -> done.size() == 3);
        assertThat(done).contains("interrupted", "ended it, interrupted: false");
    }

    private String hang() {
        try {
            returns.acquire();
            return "returned";
        } catch (InterruptedException e) {
            return "interrupted";
        }
    }

    private void block(Object name) {
        queue.offer(() -> {
            done.add(name);
            returns.acquireUninterruptibly();
        });
    }

    /** Lets time pass, and the alarms go off that are due. */
    private void pass(long millis) {
        long until = now.get() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (Alarm next = next(until); next != null; next = next(until)) {
            now.set(Math.max(now.get(), next.atNanos));
            next.task.run();
        }
        now.set(until);
    }

    private Alarm next(long until) {
        Alarm next = alarms.stream()
                .min((a, b) -> Long.compare(a.atNanos, b.atNanos))
                .filter(alarm -> alarm.atNanos <= until)
                .orElse(null);
        alarms.remove(next);
        return next;
    }

    private static boolean isOurs(Thread thread) {
        return thread.getName().startsWith("confab-n-");
    }
}
