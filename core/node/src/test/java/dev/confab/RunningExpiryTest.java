package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What rollbacks and imports do to an expiry that is running. */
@Tag("slow")
final class RunningExpiryTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap shop = confab.map("shop");

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldKeepOnlyAnExpiryThatRanAtTheTarget() {
        shop.importValues(Map.of("limit", "100", "rate", "1"), ImportMode.REPLACE)
                .join();
        long target = shop.put("limit", "0", HOUR).join().revision();
        shop.importValues(Map.of("rate", "bad", "typo", "x"), ImportMode.MERGE).join();
        shop.put("rate", "1", HOUR).join();
        Rollback rollback = shop.rollback().to(target);

        assertThat(rollback.preview().toText()).contains("rate", "typo").doesNotContain("limit");
        assertThat(rollback.dryRun().differences().get("shop").expiries()).hasSize(1);
        assertThat(rollback.commit().join().warnings()).isEmpty();

        assertThat(shop.toMap()).isEqualTo(Map.of("limit", "0", "rate", "1"));
        assertThat(temporary()).containsExactly("limit");
        assertThat(rollback.commit().join()).isInstanceOf(Outcome.Unchanged.class);
    }

    @Test
    void shouldWarnIfTheTemporaryValueOfTheTargetWasPutAgain() {
        long target = shop.put("limit", "0", HOUR).join().revision();
        shop.put("limit", "0", HOUR.multipliedBy(2)).join();

        Outcome outcome = shop.rollback().to(target).commit().join();

        assertThat(outcome.warnings()).singleElement().asString().contains("permanent ones: limit");
        assertThat(temporary()).isEmpty();
    }

    @Test
    void shouldKeepTheExpiryOfAnItemWhenItsListIsRolledBack() {
        shop.list("hosts").put(List.of("a", "b")).join();
        long target = shop.put("hosts[0]", "x", HOUR).join().revision();
        shop.put("hosts[2]", "c").join();
        shop.put("other", "1").join();

        confab.rollback().list("shop", "hosts").to(target).commit().join();

        assertThat(shop.toMap()).isEqualTo(Map.of("hosts[0]", "x", "hosts[1]", "b", "other", "1"));
        assertThat(temporary()).containsExactly("hosts[0]");
    }

    @Test
    void shouldKeepOnlyTheEarlierOfTwoShortenedLists() {
        shop.list("early").put(List.of("a", "b")).join();
        confab.transaction()
                .putList("shop", "early", List.of("x"), HOUR)
                .commit()
                .join();
        long target = shop.list("late").put(List.of("a")).join().revision();
        shop.put("late[1]", "bad").join();
        confab.transaction()
                .putList("shop", "late", List.of("x"), HOUR)
                .commit()
                .join();

        shop.rollback().to(target).commit().join();

        assertThat(shop.toMap()).isEqualTo(Map.of("early[0]", "x", "late[0]", "a"));
        assertThat(temporary()).containsExactlyInAnyOrder("early[0]", "early[1]");
    }

    @Test
    void shouldPreviewAMergeWithoutWhatItLeaves() {
        shop.list("hosts").put(List.of("a")).join();
        confab.transaction()
                .putList("shop", "hosts", List.of("x", "y"), HOUR)
                .commit()
                .join();
        shop.put("unnamed", "0", HOUR).join();
        Map<String, String> file = Map.of("hosts[0]", "a", "k", "1");

        DryRun dryRun = shop.dryRunImport(file, ImportMode.MERGE);
        Difference difference =
                shop.importValues(file, ImportMode.MERGE).join().difference().orElseThrow();

        assertThat(dryRun.warnings()).singleElement().asString().contains("hosts[0], hosts[1] in shop stays");
        assertThat(difference.added()).containsOnlyKeys("k");
        assertThat(difference.changed()).isEmpty();
        assertThat(difference.removed()).isEmpty();
        assertThat(temporary()).containsExactlyInAnyOrder("hosts[0]", "hosts[1]", "unnamed");
    }

    /** A rollback that comes after the expiry writes the target's value, and must say so. */
    @Test
    void shouldMakeNothingPermanentUnseenInARaceWithTheExpiry() {
        for (int millis = 1; millis <= 10; millis++) {
            shop.put("limit", "100").join();
            shop.put("limit", "0", Duration.ofMillis(millis)).join();
            shop.importValues(Map.of("limit", "100"), ImportMode.REPLACE).join();
            long target =
                    shop.put("limit", "0", Duration.ofMillis(millis)).join().revision();
            shop.put("typo", "x").join();

            Outcome outcome = shop.rollback().to(target).commit().join();

            await().pollInterval(Duration.ofMillis(2)).until(() -> temporary().isEmpty());
            assertThat(shop.toMap())
                    .isEqualTo(Map.of("limit", outcome.warnings().isEmpty() ? "100" : "0"));
        }
    }

    @Test
    void shouldRollBackAllSpellingsOfARenamedKey() {
        for (String named : List.of("max-size", "maxSize")) {
            shop.importValues(Map.of("max-size", "1"), ImportMode.MERGE).join();
            long target = confab.sync().join();
            shop.force("emergency-step")
                    .importValues(Map.of("maxSize", "2"), ImportMode.MERGE)
                    .join();

            confab.rollback().keys("shop", named).to(target).commit().join();

            assertThat(shop.toMap()).isEqualTo(Map.of("max-size", "1"));
        }
    }

    @Test
    void shouldLeaveAKeyThatOnlyLooksLikeASpelling() {
        long target = shop.importValues(Map.of("MW", "1", "mW", "1"), ImportMode.MERGE)
                .thenCompose(any -> confab.sync())
                .join();
        shop.importValues(Map.of("MW", "2", "mW", "2"), ImportMode.MERGE).join();

        confab.rollback().keys("shop", "MW").to(target).commit().join();

        assertThat(shop.toMap()).isEqualTo(Map.of("MW", "1", "mW", "2"));
    }

    private List<String> temporary() {
        return confab.pending().stream()
                .map(pending -> ((Pending.Expiry) pending).key())
                .toList();
    }
}
