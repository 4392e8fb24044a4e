package dev.confab.internal.health;

import static dev.confab.internal.health.ClientPolls.Refusal.DENIED;
import static dev.confab.internal.health.ClientPolls.Refusal.INVALID_TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ClientPollsTest {
    private long nowNanos;
    private final ClientPolls polls = new ClientPolls("a", () -> nowNanos);

    @Test
    void shouldNameTheLatestRefusalFirstAndForgetOldOnes() {
        polls.onRefused(DENIED, "billing");
        polls.onRefused(DENIED, "orders");
        nowNanos += ClientPolls.KEPT_MAX.toNanos();
        polls.onRefused(DENIED, "orders");
        assertThat(polls.notes()).singleElement().asString().endsWith("orders (0 s ago), billing (300 s ago)");

        nowNanos += ClientPolls.KEPT_MAX.toNanos() + 1;
        assertThat(polls.notes()).isEmpty();
        assertThat(polls.refused(DENIED)).isEqualTo(3);
    }

    @Test
    void shouldOnlyCountBeyondItsLimit() {
        for (int i = 0; i <= ClientPolls.NAMESPACES_MAX; i++) {
            polls.onRefused(INVALID_TOKEN, "app" + i);
        }

        assertThat(polls.notes()).singleElement().asString().endsWith(" and 95 more");
        assertThat(polls.refused(INVALID_TOKEN)).isEqualTo(ClientPolls.NAMESPACES_MAX + 1);
    }
}
