package dev.confab.internal.spring.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.concurrent.CallbackThreads;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.NoChanges;
import dev.confab.internal.spring.source.PropertyChanges;
import dev.confab.internal.supervision.Supervisor;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.core.env.MutablePropertySources;

@Timeout(30)
final class UpdateRunnerTest {

    private final List<String> updates = new CopyOnWriteArrayList<>();

    private record Target(Consumer<ChangedProperties> code) implements Updatable {

        @Override
        public boolean isTouchedBy(ChangedProperties changed) {
            return true;
        }

        @Override
        public boolean update(ChangedProperties changed) {
            code.accept(changed);
            return true;
        }

        @Override
        public String toString() {
            return "target";
        }
    }

    @Test
    void shouldNotWaitForATargetThatBlocksAndUpdateItOnceWhenItReturns() {
        CountDownLatch isFree = new CountDownLatch(1);
        UpdateRunner runner = runner(changed -> {
            updates.add(changed.toString());
            awaitUninterrupted(isFree);
        });

        runner.update(changed("a"));
        await().untilAsserted(() -> assertThat(updates).containsExactly("a"));
        runner.update(changed("b"));
        runner.update(changed("c"));
        isFree.countDown();

        await().untilAsserted(() -> assertThat(updates).containsExactly("a", "b, c"));
    }

    @Test
    void shouldGoOnAfterAnError() {
        UpdateRunner runner = runner(changed -> {
            updates.add(changed.toString());
            throw new NoClassDefFoundError();
        });

        runner.update(changed("a"));
        await().untilAsserted(() -> assertThat(updates).containsExactly("a"));
        runner.update(changed("b"));

        await().untilAsserted(() -> assertThat(updates).containsExactly("a", "b"));
    }

    @Test
    void shouldBeginAgainIfTheHeapIsFullWhenASlowSourceReturns() {
        AtomicInteger checks = new AtomicInteger();
        Updatable target = new Updatable() {
            @Override
            public boolean isTouchedBy(ChangedProperties changed) {
                if (checks.incrementAndGet() == 1) {
                    throw new OutOfMemoryError("Java heap space");
                }
                return true;
            }

            @Override
            public boolean update(ChangedProperties changed) {
                return updates.add(changed.toString());
            }
        };
        CompletableFuture<Void> source = new CompletableFuture<>();
        CompletableFuture<Void> returned =
                new UpdateRunner(target, new RetryingChanges(), null).beginAfter(source, changed("a"));

        source.complete(null);

        assertThat(returned).succeedsWithin(Duration.ofSeconds(20));
        assertThat(updates).containsExactly("a");
    }

    @Test
    void shouldUpdateOnceThereAreThreadsAgain() {
        RetryingChanges changes = new RetryingChanges();
        changes.refusedThreads.set(2);

        new UpdateRunner(new Target(changed -> updates.add(changed.toString())), changes, null).update(changed("a"));

        await().untilAsserted(() -> assertThat(updates).containsExactly("a"));
    }

    @Test
    void shouldGiveAnUpdateThatWaitedTheNewestProperties() {
        List<ChangedProperties> taken = new CopyOnWriteArrayList<>();
        UpdateRunner runner = runner(taken::add);
        CompletableFuture<Void> slowSource = new CompletableFuture<>();
        CompletableFuture<Void> older = runner.beginAfter(slowSource, changed("a"));
        ChangedProperties newer = changed("b");
        runner.beginAfter(CompletableFuture.completedFuture(null), newer).join();

        slowSource.complete(null);
        older.join();

        assertThat(taken.get(1).snapshot()).isSameAs(newer.snapshot());
    }

    private static final class RetryingChanges implements PropertyChanges {

        private final AtomicInteger refusedThreads = new AtomicInteger();

        private final CallbackThreads threads = new CallbackThreads(
                "n",
                (delay, task) -> CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS)
                        .execute(task),
                System::nanoTime,
                new Supervisor("n", System::nanoTime));

        @Override
        public void atOneRevision(Runnable action) {
            action.run();
        }

        @Override
        public void onUpdate(CompletableFuture<Void> done) {}

        @Override
        public Executor retrying(Executor executor) {
            return threads.retrying(task -> {
                if (refusedThreads.getAndDecrement() > 0) {
                    throw new OutOfMemoryError("unable to create native thread");
                }
                executor.execute(task);
            });
        }
    }

    private static UpdateRunner runner(Consumer<ChangedProperties> code) {
        return new UpdateRunner(new Target(code), new NoChanges(), UpdateRunnerTest.class.getClassLoader());
    }

    private static ChangedProperties changed(String name) {
        return ChangedProperties.of(Set.of(name), new MutablePropertySources());
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
