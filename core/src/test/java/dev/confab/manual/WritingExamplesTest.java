package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigList;
import dev.confab.ConfigMap;
import dev.confab.Difference;
import dev.confab.DryRun;
import dev.confab.model.ImportMode;
import dev.confab.model.LimitExceededException;
import dev.confab.model.Outcome;
import dev.confab.model.VersionedValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WritingExamplesTest {

    private Confab confab;
    private ConfigMap orders;

    @BeforeEach
    void start() {
        confab = Confab.startInMemory();
        orders = confab.map("prod/acme/orders");
    }

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldPut() {
        orders.as("alice").because("INC-1").put("limit", "5").join();

        assertThat(orders.get("limit")).contains("5");
    }

    @Test
    void shouldWriteAList() {
        ConfigList hosts = orders.list("hosts");
        hosts.put(List.of("a.example", "b.example")).join();
        hosts.removeItem(0).join(); // b.example moves up

        assertThat(orders.get("hosts[0]")).contains("b.example");
    }

    @Test
    void shouldCompareAndSet() {
        orders.put("limit", "5").join();

        VersionedValue before = orders.versioned("limit").orElseThrow();
        Outcome outcome = orders.compareAndSet("limit", before.version(), "6").join();
        if (outcome instanceof Outcome.Conflict conflict) {
            System.out.println("changed meanwhile, to version " + conflict.actual()); // read again, then decide
        }

        assertThat(outcome).isInstanceOf(Outcome.Committed.class);
    }

    @Test
    void shouldCommitATransaction() {
        Outcome outcome = confab.transaction()
                .ifAbsent("prod/acme/billing", "provider")
                .put("prod/acme/billing", "provider", "new")
                .put("prod/acme/orders", "checkout.provider", "new")
                .remove("prod/acme/orders", "checkout.old")
                .as("alice")
                .because("INC-1")
                .commit()
                .join();

        assertThat(outcome).isInstanceOf(Outcome.Committed.class);
    }

    @Test
    void shouldImportAFile(@TempDir Path home) throws IOException {
        Path file = Files.writeString(home.resolve("orders.yaml"), "checkout:\n  timeout: 300ms\n");

        Difference difference = orders.previewImport(file, ImportMode.REPLACE, "prod"); // what it would change
        orders.importFile(file, ImportMode.REPLACE, "prod").join(); // with the profile prod, as one commit

        assertThat(difference.added()).containsEntry("checkout.timeout", "300ms");
        assertThat(orders.get("checkout.timeout")).contains("300ms");
    }

    @Test
    void shouldTryFirst() {
        DryRun asked =
                confab.transaction().put("prod/acme/orders", "limit", "5").dryRun();

        assertThat(asked.isAccepted()).isTrue();
    }

    @Test
    void shouldFail() {
        CompletableFuture<Outcome.Committed> tooLarge = orders.put("text", "x".repeat(2 << 20));

        try {
            tooLarge.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof LimitExceededException limit) {
                System.out.println(limit.limit() + " is " + limit.max());
            }
        }

        assertThat(tooLarge).isCompletedExceptionally();
    }
}
