package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.model.Pending;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class SchedulesExamplesTest {

    private static void schedule(Confab confab, ConfigMap orders) {
        orders.as("alice")
                .because("INC-1")
                .put("checkout.limit", "0", Duration.ofMinutes(30)) // then the old value
                .join();

        confab.transaction()
                .put("prod/acme/orders", "checkout.provider", "new")
                .put("prod/acme/billing", "provider", "new", Duration.ofHours(8)) // from then on, for eight hours
                .effectiveAt(Instant.now().plus(Duration.ofHours(6)))
                .commit()
                .join();

        for (Pending pending : confab.pending()) { // sorted by due time
            System.out.println(pending.due() + " " + pending.author() + " " + pending);
        }
        confab.cancel(confab.pending().get(0)).join(); // drops a scheduled change, or keeps a temporary value
    }

    @Test
    void shouldSchedule() {
        try (Confab confab = Confab.startInMemory()) {
            String printed = Printed.by(() -> schedule(confab, confab.map("prod/acme/orders")));

            assertThat(printed).contains("alice Expiry[", "node Scheduled[");
            assertThat(confab.pending()).hasSize(1);
        }
    }
}
