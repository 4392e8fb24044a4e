package dev.confab.examples.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.examples.ChildJvm;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example as a newcomer runs it: a JVM without flags. */
@Tag("system")
final class PermissionsTest {

    @Test
    void shouldAllowWhatIsGrantedAndDenyTheRest() {
        try (ChildJvm child = ChildJvm.start(Permissions.class, List.of(), List.of(), line -> {}, () -> {})) {
            assertThat(child.awaitExit(Duration.ofSeconds(90)))
                    .as("%s", child.err())
                    .isZero();

            assertThat(String.join("\n", child.out()))
                    .containsSubsequence(
                            "would be denied: WRITE on prod/acme/orders for cert:orders.acme.example",
                            "enforcing, orders writes prod/acme/orders: done",
                            "cert:orders.acme.example needs WRITE on prod/acme/billing",
                            "alice of acme-ops writes prod/acme/billing: done",
                            "user:bob needs WRITE on prod/acme/orders",
                            "bob writes prod/acme/orders: done",
                            "The audit",
                            "user:alice");
        }
    }
}
