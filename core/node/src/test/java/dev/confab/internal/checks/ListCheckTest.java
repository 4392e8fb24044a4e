package dev.confab.internal.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.Rollout;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.ImportMode;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes whose effect on a list depends on what is pending, or was before. */
@Tag("slow")
final class ListCheckTest {

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap app = confab.map("app");

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldRefuseAnImportThatLeavesOutAListWithAScheduledItem() {
        app.list("hosts").put(List.of("a")).join();
        schedule("hosts[1]");

        assertRefused(app.importValues(Map.of("size", "1"), ImportMode.REPLACE), "which will then be dropped");
        assertThat(app.list("hosts").items()).containsExactly("a");
    }

    @Test
    void shouldRefuseATextInThePlaceOfAListThatIsOnlyScheduled() {
        schedule("hosts[0]");

        assertRefused(app.put("hosts", "a,b"), "which will then be dropped");
    }

    @Test
    void shouldWarnOfATextBesideWhichItemsWillReturn() {
        app.list("hosts").put(List.of("a")).join();
        app.list("hosts").put(List.of(), Duration.ofHours(1)).join();

        assertThat(confab.transaction()
                        .put("app", "hosts", "b")
                        .force()
                        .dryRun()
                        .warnings())
                .anyMatch(warning -> warning.contains("has both"));
    }

    @Test
    void shouldRefuseARolloutThatRemovesTheFirstItems() {
        app.list("hosts").put(List.of("a", "b", "c")).join();
        Rollout rollout = confab.rollout().remove("app", "hosts[0]").remove("app", "hosts[1]");

        assertRefused(rollout.steps(Step.nodes(1)).paused().start(), "has a gap at hosts[0]");
    }

    @Test
    void shouldRefuseToRemoveAListAsAKeyJustAfterItReplacedAText() {
        app.put("hosts", "a,b").join();
        app.list("hosts").put(List.of("a", "b")).join();

        assertRefused(app.remove("hosts"), "would do nothing");
    }

    @Test
    void shouldPredictNoDropForAListThatOnlyItsParentShowsToBeBroken() {
        confab.map("global").list("hosts").put(List.of("a")).join();
        app.force().put("hosts[2]", "c").join();
        confab.transaction()
                .put("app", "hosts[0]", "a")
                .remove("app", "hosts[1]")
                .effectiveAt(Instant.now().plus(Duration.ofDays(1)))
                .commit()
                .join();

        assertThat(app.put("hosts[2]", "d").join().warnings()).isNotEmpty().noneMatch(text -> text.contains("dropped"));
    }

    private void schedule(String item) {
        confab.transaction()
                .put("app", item, "later")
                .effectiveAt(Instant.now().plus(Duration.ofDays(1)))
                .commit()
                .join();
    }

    private static void assertRefused(CompletableFuture<?> write, String text) {
        assertThatThrownBy(write::join)
                .hasCauseInstanceOf(BreakingWriteException.class)
                .hasMessageContaining(text);
    }
}
