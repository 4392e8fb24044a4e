package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ConfabOptions;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.settings.Setting;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With {@code --wait} the writer learns what the nodes of a rollout's step made of the candidates. */
@Tag("system")
@ClassTemplate
final class RolloutWaitTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofThree();

    @Test
    void shouldPrintOnlyTheIdAndEndOnceTheFirstStepIsApplied() {
        Ended ended = run("rollout start step/good limit=5 --steps 1 --paused --wait");

        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.out()).matches("r\\d+\n");
        assertThat(ended.err()).contains("applied by 1 of 1 node\n");
        assertThat(run("rollout promote --wait " + ended.out().strip()).out()).contains("applied by 3 of 3 nodes");
    }

    @Test
    void shouldEndWithOneIfANodeRejectsACandidate() {
        Setting<Integer> limit = shop.map("step/bad").setting("limit", Integer.class, 1);

        Ended ended = run("rollout start step/bad limit=many --requests --steps 50% --wait --json");

        assertThat(ended.exitCode()).as(ended.out()).isEqualTo(1);
        assertThat(ended.out()).contains("\"id\":\"r", "\"phase\":", "orders-1", "rejects limit");
        assertThat(limit.get()).isEqualTo(1);
    }

    @Test
    void shouldEndWithOneIfTheNextStepRejectsACandidate() {
        // given a reader that joins after the first step; otherwise the leader could abort before the command
        String id = run("rollout start step/next limit=many --steps 1,2 --paused --wait")
                .out()
                .strip();
        shop.withFollower(ConfabOptions.builder().node("orders-4"), late -> {
            Setting<Integer> limit = late.map("step/next").setting("limit", Integer.class, 1);

            // when
            Ended ended = run("rollout advance --wait " + id);

            // then
            assertThat(ended.exitCode()).as(ended.err()).isEqualTo(1);
            assertThat(ended.err()).contains("orders-4", "rejects limit").doesNotContain("stays open");
            assertThat(limit.get()).isEqualTo(1);
        });
    }

    @Test
    void shouldNotEndWithZeroWhileNoNodeHasTheCandidates() {
        Ended ended = run("rollout start step/none a=1 --label zone=none --steps 1 --wait=0.5s");

        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(3);
        assertThat(ended.err()).contains("see confab rollout show r");
        assertThat(run("rollout abort --wait " + ended.out().strip()).exitCode())
                .isZero();
    }

    private static Ended run(String line) {
        return shop.run(line.split(" ", -1));
    }
}
