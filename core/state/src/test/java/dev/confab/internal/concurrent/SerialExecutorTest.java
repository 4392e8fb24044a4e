package dev.confab.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final SerialExecutor serialExecutor = SerialExecutor.start(task -> new Thread(task, "lane"), errors::add);

    @AfterEach
    void end() {
        serialExecutor.endNow();
        assertThat(serialExecutor.awaitEnd(System.nanoTime() + TimeUnit.SECONDS.toNanos(20)))
                .isTrue();
    }

    @Test
    void shouldRunEachTaskOfManyThreadsOnceAndInTheirOrder() throws Exception {
        // given
        int writers = 4;
        int each = 20_000;
        List<List<Integer>> seen = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();

        // when
        for (int writer = 0; writer < writers; writer++) {
            List<Integer> mine = new ArrayList<>();
            seen.add(mine);
            threads.add(new Thread(() -> {
                for (int i = 0; i < each; i++) {
                    int number = i;
                    serialExecutor.execute(() -> mine.add(number));
                }
            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        flush();

        // then
        assertThat(seen).allSatisfy(mine -> assertThat(mine).hasSize(each).isSorted());
    }

    /** Proves that no wake-up is lost: each task comes when the lane is just going to sleep. */
    @Test
    void shouldWakeForATaskThatComesAsItFallsAsleep() throws Exception {
        for (int i = 0; i < 20_000; i++) {
            flush();
        }
    }

    @Test
    void shouldRunTimersInTheirOrderAndNotTheCancelledOne() throws Exception {
        // given
        List<String> fired = new CopyOnWriteArrayList<>();
        CountDownLatch last = new CountDownLatch(1);

        // when
        serialExecutor.execute(
                () -> { // no timer fires before the cancellation
                    serialExecutor.schedule(TimeUnit.HOURS.toNanos(1), () -> fired.add("scheduled first, due last"));
                    serialExecutor.schedule(TimeUnit.MILLISECONDS.toNanos(20), () -> fired.add("first"));
                    serialExecutor
                            .schedule(TimeUnit.MILLISECONDS.toNanos(30), () -> fired.add("cancelled"))
                            .cancel();
                    serialExecutor.schedule(TimeUnit.MILLISECONDS.toNanos(40), () -> fired.add("second"));
                    serialExecutor.schedule(TimeUnit.MILLISECONDS.toNanos(60), last::countDown);
                });

        // then
        assertThat(last.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(fired).containsExactly("first", "second");

        // when it sleeps until its last timer
        CountDownLatch woken = new CountDownLatch(1);
        await().until(() -> serialExecutor.thread().getState() == Thread.State.TIMED_WAITING);
        serialExecutor.schedule(TimeUnit.MILLISECONDS.toNanos(20), woken::countDown);

        // then
        assertThat(woken.await(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void shouldFireTimersWhileTasksNeverEnd() {
        // given
        AtomicInteger fired = new AtomicInteger();
        serialExecutor.execute(new Runnable() {
            @Override
            public void run() {
                serialExecutor.execute(this);
            }
        });

        // when
        SerialExecutor.Timer timer = serialExecutor.repeat(0, TimeUnit.MILLISECONDS.toNanos(1), fired::incrementAndGet);

        // then
        await().untilAsserted(() -> assertThat(fired).hasValueGreaterThan(5));
        timer.cancel();
    }

    @Test
    void shouldRunAnyNumberOfQuietTasksWithoutReportingThem() {
        AtomicInteger reports = new AtomicInteger();
        AtomicInteger runs = new AtomicInteger();
        serialExecutor.afterRun(reports::incrementAndGet);

        serialExecutor.executeQuietly(
                () -> IntStream.range(0, 1_000).forEach(i -> serialExecutor.executeQuietly(runs::incrementAndGet)));

        await().untilAsserted(() -> assertThat(runs).hasValue(1_000));
        assertThat(reports).hasValue(0);
    }

    @Test
    void shouldSleepNoLongerThanItIsTold() {
        AtomicInteger rests = new AtomicInteger();

        serialExecutor.pace(hasRun -> {
            rests.addAndGet(hasRun ? 0 : 1);
            return TimeUnit.MILLISECONDS.toNanos(1);
        });

        await().untilAsserted(() -> assertThat(rests).hasValueGreaterThan(5));
    }

    @Test
    void shouldGoOnAfterATaskThatThrowsOrLeavesTheInterruptFlagSet() throws Exception {
        // when
        serialExecutor.execute(() -> {
            throw new IllegalStateException("on purpose");
        });
        serialExecutor.execute(() -> Thread.currentThread().interrupt());
        flush();

        // then
        assertThat(errors).singleElement().satisfies(error -> assertThat(error).hasMessage("on purpose"));
        CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();
        await().until(() -> serialExecutor.thread().getState() == Thread.State.WAITING);
        serialExecutor.execute(
                () -> isInterrupted.complete(Thread.currentThread().isInterrupted()));
        assertThat(isInterrupted.get(20, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void shouldKeepItsTimersIfTheErrorHandlerAndThePaceThrow() {
        SerialExecutor sick = SerialExecutor.start(task -> new Thread(task, "sick"), failure -> {
            throw new OutOfMemoryError("in the handler");
        });
        AtomicInteger fired = new AtomicInteger();

        sick.pace(hasRun -> {
            throw new OutOfMemoryError("in the pace");
        });
        sick.repeat(0, 1_000_000, () -> {
            fired.incrementAndGet();
            throw new OutOfMemoryError("in the timer");
        });

        await().untilAsserted(() -> assertThat(fired).hasValueGreaterThan(3));
        sick.endNow();
    }

    @Test
    void shouldSayWhenItHasNothingLeftToDo() throws Exception {
        // given
        List<String> order = new CopyOnWriteArrayList<>();
        CountDownLatch isHeld = new CountDownLatch(1);
        serialExecutor.execute(() -> awaitQuietly(isHeld));
        serialExecutor.execute(() -> order.add("one"));
        serialExecutor.execute(() -> order.add("two"));

        // when
        serialExecutor.afterRun(() -> order.add("done"));
        isHeld.countDown();

        // then
        await().untilAsserted(() -> assertThat(order).containsExactly("one", "two", "done"));
    }

    /** Proves that a task is run or refused, and never lost, when it races with the end. */
    @Test
    void shouldRunWhatItTookBeforeTheEnd() throws Exception {
        for (int round = 0; round < 200; round++) {
            // given
            SerialExecutor other = SerialExecutor.start(task -> new Thread(task, "other"), errors::add);
            AtomicInteger run = new AtomicInteger();
            AtomicInteger taken = new AtomicInteger();
            Thread giver = new Thread(() -> {
                while (other.offer(run::incrementAndGet)) {
                    taken.incrementAndGet();
                }
            });

            // when
            giver.start();
            other.end();
            giver.join();

            // then
            assertThat(other.awaitEnd(System.nanoTime() + TimeUnit.SECONDS.toNanos(20)))
                    .isTrue();
            assertThat(run).hasValue(taken.get());
        }
    }

    private void flush() throws Exception {
        CompletableFuture<Void> done = new CompletableFuture<>();
        serialExecutor.execute(() -> done.complete(null));
        done.get(20, TimeUnit.SECONDS);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
