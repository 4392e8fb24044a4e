package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.schema.Rule;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A write of a key with a regular expression keeps its place, even if by the node's own copy it would not change that key. */
class RuledKeyOrderTest {

    /** The earlier put must still be under way, which it nearly always is. */
    private static final int ROUNDS = 20;

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap orders = confab.map("orders").within(PATIENCE);

    @BeforeEach
    void setRule() {
        confab.schema("orders")
                .within(PATIENCE)
                .set(Rule.of("mode").regex("[a-z]+").build())
                .join();
        orders.put("mode", "last").join();
    }

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldKeepThePlaceOfAWriteWhoseConditionHoldsOnlyAfterAnEarlierPut() {
        for (int round = 0; round < ROUNDS; round++) {
            long version = orders.versioned("mode").orElseThrow().version();
            assertCommittedBetweenTwoPuts(() -> orders.compareAndSet("mode", version + 1, "middle"));
        }
    }

    @Test
    void shouldKeepThePlaceOfAnImportThatChangesAValueOnlyAfterAnEarlierPut() {
        for (int round = 0; round < ROUNDS; round++) {
            assertCommittedBetweenTwoPuts(() -> orders.importValues(Map.of("mode", "last"), ImportMode.REPLACE)
                    .thenApply(ImportResult::outcome));
        }
    }

    private void assertCommittedBetweenTwoPuts(Supplier<CompletableFuture<Outcome>> write) {
        var first = orders.put("mode", "first");
        var middle = write.get();
        var last = orders.put("mode", "last");

        assertThat(middle.join()).isInstanceOf(Outcome.Committed.class);
        assertThat(middle.join().revision())
                .isStrictlyBetween(first.join().revision(), last.join().revision());
    }
}
