package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.settings.Setting;
import dev.confab.watch.Delivery;
import dev.confab.watch.KeyChange;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ListenersExamplesTest {

    private static void listen(ConfigMap orders, ExecutorService executor) {
        Subscription every = orders.listen(Watch.prefix("checkout."), event -> {
            for (KeyChange change : event.changes()) { // one commit's changes to these keys
                System.out.println(event.author() + ": " + change.key() + " = " + change.newValue());
            }
        });
        Subscription latest = orders.listen(
                Watch.key("route").withPresent().mode(Delivery.LATEST).on(executor), // may block: its own executor
                event -> System.out.println("route is " + event.changes()));

        Setting<Integer> limit = orders.setting("limit", Integer.class, 100);
        limit.onChange((before, now) -> System.out.println("limit " + before + " -> " + now));
        orders.put("checkout.timeout", "1s");
        orders.put("limit", "7");
    }

    private static void follow(ConfigMap orders, ThreadPoolExecutor pool) {
        orders.setting("pool.max", Integer.class, 8).follow(pool::setMaximumPoolSize);
    }

    @Test
    void shouldFollowWithTheFallbackUntilTheValueIsGood() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new SynchronousQueue<>());
        try (Confab confab = Confab.startInMemory()) {
            ConfigMap orders = confab.map("prod/acme/orders");
            orders.put("pool.max", "0").join();

            follow(orders, pool);
            assertThat(pool.getMaximumPoolSize()).isEqualTo(8);

            orders.put("pool.max", "4").join();
            confab.awaitListeners(Duration.ofSeconds(30));
            assertThat(pool.getMaximumPoolSize()).isEqualTo(4);
        }
    }

    @Test
    void shouldListen() {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        String printed = Printed.by(() -> {
            try (Confab confab = Confab.startInMemory()) {
                listen(confab.map("prod/acme/orders"), executor);
                confab.awaitListeners(Duration.ofSeconds(5));
            } finally {
                executor.shutdown();
            }
        });

        assertThat(printed).contains("node: checkout.timeout = Optional[1s]", "route is []", "limit 100 -> 7");
    }
}
