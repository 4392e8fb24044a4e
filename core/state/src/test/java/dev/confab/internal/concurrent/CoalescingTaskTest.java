package dev.confab.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CoalescingTaskTest {

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final List<Throwable> failures = new ArrayList<>();
    private int runs;
    private final CoalescingTask coalescingTask = new CoalescingTask(tasks::add, null, () -> runs++, failures::add);

    @Test
    void shouldRunOnceForManyRequests() {
        // given
        coalescingTask.ask();
        coalescingTask.ask();
        coalescingTask.ask();
        // when
        runAll();
        // then
        assertThat(runs).isEqualTo(1);
        assertThat(coalescingTask.isBusy()).isFalse();
    }

    @Test
    void shouldRunOnceMoreWhenItIsAskedWhileItRuns() {
        // given
        List<CoalescingTask> self = new ArrayList<>();
        CoalescingTask asking = new CoalescingTask(
                tasks::add,
                null,
                () -> {
                    if (runs++ == 0) {
                        self.get(0).ask();
                        self.get(0).runHere();
                    }
                },
                failures::add);
        self.add(asking);
        // when
        asking.runHere();
        // then
        assertThat(runs).isEqualTo(1);
        runAll();
        assertThat(runs).isEqualTo(2);
    }

    @Test
    void shouldDoWhatIsToFollowAfterARunThatBeganLater() {
        // given
        List<Integer> after = new ArrayList<>();
        coalescingTask.ask();
        coalescingTask.afterNextHere().thenRun(() -> after.add(runs));
        // when
        runAll();
        // then
        assertThat(after).containsExactly(1);
    }

    @Test
    void shouldGoOnAfterAStepThatThrowsAndAnExecutorThatTakesNothing() {
        // given
        boolean[] isRefusing = {true};
        CoalescingTask refused = new CoalescingTask(
                Runnable::run,
                task -> {
                    if (isRefusing[0]) {
                        throw new RejectedExecutionException("on purpose");
                    }
                    task.run();
                },
                () -> {
                    runs++;
                    throw new IllegalStateException("on purpose");
                },
                failures::add);
        // when
        refused.ask();
        isRefusing[0] = false;
        refused.ask();
        refused.ask();
        // then
        assertThat(runs).isEqualTo(2);
        assertThat(failures).hasSize(3);
    }

    /** Proves that an executor that queues the task and then finds no thread for it leads to no two runs at a time. */
    @Test
    void shouldRunOnceWhatAnExecutorTookAndThenThrew() {
        // given
        boolean[] isThrowing = {true};
        CoalescingTask turnsOfHalfAnExecutor = new CoalescingTask(
                task -> {
                    tasks.add(task);
                    if (isThrowing[0]) {
                        throw new OutOfMemoryError("no thread, on purpose");
                    }
                },
                null,
                () -> runs++,
                failures::add);
        turnsOfHalfAnExecutor.ask();
        isThrowing[0] = false;
        turnsOfHalfAnExecutor.ask();
        // when
        runAll();
        // then
        assertThat(runs).isEqualTo(1);
        assertThat(turnsOfHalfAnExecutor.isBusy()).isFalse();
        // when
        turnsOfHalfAnExecutor.ask();
        runAll();
        // then
        assertThat(runs).isEqualTo(2);
    }

    @Test
    void shouldForgetThoseWhoDoNotWaitAnyMore() {
        // given
        coalescingTask.ask();
        CompletableFuture<Void> first = coalescingTask.afterNextHere();
        CompletableFuture<Void> second = coalescingTask.afterNextHere();
        // when
        first.cancel(false);
        runAll();
        // then
        assertThat(second).isCompleted();
        assertThat(runs).isEqualTo(1);
    }

    @Test
    void shouldNotCompleteBeforeARunThatBeganLater() {
        // given
        List<CompletableFuture<Void>> during = new ArrayList<>();
        List<CoalescingTask> self = new ArrayList<>();
        CoalescingTask asking = new CoalescingTask(
                tasks::add,
                null,
                () -> {
                    if (during.isEmpty()) {
                        during.add(self.get(0).afterNextHere());
                    }
                },
                failures::add);
        self.add(asking);
        // when
        asking.runHere();
        // then
        assertThat(during.get(0)).isNotDone();
        runAll();
        assertThat(during.get(0)).isDone();
    }

    /** Proves that calls never overlap and that none is forgotten, whoever asks from wherever. */
    @Test
    void shouldNeverOverlapAndForgetNothing() throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(4);
        AtomicInteger wanted = new AtomicInteger();
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger overlaps = new AtomicInteger();
        int[] seen = new int[1];
        CoalescingTask busy = new CoalescingTask(
                pool,
                null,
                () -> {
                    overlaps.addAndGet(inside.getAndIncrement());
                    seen[0] = wanted.get();
                    inside.decrementAndGet();
                },
                failures::add);
        CountDownLatch done = new CountDownLatch(3);
        for (int t = 0; t < 3; t++) {
            boolean isHere = t == 0;
            new Thread(() -> {
                        for (int i = 0; i < 20_000; i++) {
                            wanted.incrementAndGet();
                            if (isHere) {
                                busy.runHere();
                            } else {
                                busy.ask();
                            }
                        }
                        done.countDown();
                    })
                    .start();
        }
        assertThat(done.await(20, TimeUnit.SECONDS)).isTrue();
        await().atMost(20, TimeUnit.SECONDS).until(() -> !busy.isBusy());
        pool.shutdown();
        assertThat(pool.awaitTermination(20, TimeUnit.SECONDS)).isTrue();
        assertThat(overlaps).hasValue(0);
        assertThat(seen[0]).isEqualTo(60_000);
        assertThat(failures).isEmpty();
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void shouldAnswerNoOtherRequestByRunningAPart() throws InterruptedException {
        AtomicInteger steps = new AtomicInteger();
        Queue<Runnable> turns = new ConcurrentLinkedQueue<>();
        CoalescingTask task = new CoalescingTask(turns::add, null, steps::incrementAndGet, failures::add);
        Thread parts = new Thread(() -> {
            while (!Thread.interrupted()) {
                if (!task.isBusy()) {
                    task.runHere(() -> {});
                }
            }
        });
        parts.start();
        try {
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            while (System.nanoTime() - endNanos < 0) {
                int before = steps.get();
                CompletableFuture<Void> done = task.afterNextHere();
                while (!done.isDone()) {
                    Optional.ofNullable(turns.poll()).ifPresent(Runnable::run);
                }
                assertThat(steps).hasValueGreaterThan(before);
            }
        } finally {
            parts.interrupt();
            parts.join();
        }
    }

    private void runAll() {
        while (!tasks.isEmpty()) {
            tasks.poll().run();
        }
    }
}
