package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.Rollback;
import dev.confab.RollbackPreview;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.model.Outcome;
import org.junit.jupiter.api.Test;

final class OperatingExamplesTest {

    private static ConfabOptions withStatusPage() {
        ConfabOptions options =
                ConfabOptions.builder().statusPage("127.0.0.1:7680").build();
        return options;
    }

    private static void look(Confab confab) {
        ConfigMap orders = confab.map("prod/acme/orders");
        for (PastCommit commit :
                orders.history("payment.timeout", HistoryRange.last(5)).commits()) {
            System.out.println(
                    commit.revision() + " " + commit.time() + " " + commit.author() + ": " + commit.reason());
        }
        System.out.print(orders.diff("release-2026-11").toText());
    }

    private static void undo(Confab confab) {
        Rollback rollback = confab.as("alice")
                .rollback()
                .namespace("prod/acme/orders")
                .namespace("prod/acme/billing")
                .to("release-2026-11") // or a revision, or an Instant
                .because("incident 4711");
        RollbackPreview preview = rollback.preview();
        System.out.print(preview.toText());
        Outcome outcome = rollback.ifRevision(preview.revision()).commit().join();

        assertThat(outcome).isInstanceOf(Outcome.Committed.class);
    }

    private static void label(Confab confab) {
        ConfigMap orders = confab.map("prod/acme/orders");
        orders.label("release-2026-11").join(); // the present revision
        orders.at("release-2026-11").get("payment.timeout");
    }

    private static void audit(Confab confab) {
        for (AuditEntry entry : confab.audit(HistoryRange.last(20)).entries()) {
            System.out.println(entry);
        }
        System.out.print(confab.audit(HistoryRange.last(20)).toJsonLines());
    }

    @Test
    void shouldTakeThePlaceOfAStatusPage() {
        assertThat(withStatusPage()).isNotNull();
    }

    @Test
    void shouldFindAndUndoAChange() {
        try (Confab confab = Confab.startInMemory()) {
            // given
            ConfigMap orders = confab.map("prod/acme/orders");
            orders.put("payment.timeout", "2s").join();
            label(confab);
            confab.map("prod/acme/billing").label("release-2026-11").join();
            orders.as("bob").put("payment.timeout", "2ms").join();

            // when
            String printed = Printed.by(() -> {
                look(confab);
                undo(confab);
                audit(confab);
            });

            // then
            assertThat(orders.get("payment.timeout")).contains("2s");
            assertThat(printed)
                    .contains(
                            "bob: ",
                            "-payment.timeout=2s\n+payment.timeout=2ms",
                            "-payment.timeout=2ms\n+payment.timeout=2s",
                            "\"reason\":\"incident 4711\"");
        }
    }
}
