package dev.confab.manual.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("slow")
final class OrdersTest {

    @Test
    void shouldReplaceItsDefaultWithALiveValue() {
        try (ConfigurableApplicationContext context =
                SpringApplication.run(Orders.class, "--confab.namespace=prod/acme/orders", "--confab.in-memory=true")) {
            Confab confab = context.getBean(Confab.class);
            Orders orders = context.getBean(Orders.class);
            assertThat(orders.timeout).hasMillis(500);

            confab.map("prod/acme/orders").put("checkout.timeout", "300ms").join();
            confab.awaitListeners(Duration.ofSeconds(30));

            assertThat(orders.timeout).hasMillis(300);
        }
    }
}
