package dev.confab.internal.spring.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.NoChanges;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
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
