package dev.confab.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Rollout;
import dev.confab.model.Limit;
import dev.confab.model.RulesUpgradeRequiredException;
import dev.confab.rollout.Step;
import dev.confab.testing.Members;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of release 0.1.0 keeps its rules until somebody upgrades them. */
final class ReleasedRulesTest {

    @TempDir
    private Path home;

    @Test
    void shouldUpgradeTheRulesOnlyWhenAskedAndKeepThem() throws IOException {
        ConfabOptions options = ReleasedData.builder(new ReleasedFiles("0.1.0").unpackData(home))
                .electionTimeout(Duration.ofSeconds(20)) // so that the upgrade comes before the first tick
                .build();
        try (Confab confab = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
            assertThat(confab.status().rules()).isEqualTo(1);
            assertThatThrownBy(() -> confab.changeLimit(Limit.VALUE_BYTES, 5).join())
                    .hasCauseInstanceOf(RulesUpgradeRequiredException.class)
                    .hasMessageContaining("call upgradeRules()");

            Rollout rollout = confab.rollout().put("free", "a", "1").steps(Step.nodes(1));
            assertThatThrownBy(() -> rollout.start().join()).hasCauseInstanceOf(RulesUpgradeRequiredException.class);

            CompletableFuture.allOf(confab.upgradeRules(), confab.upgradeRules())
                    .join();

            assertThat(confab.status().rules()).isEqualTo(6);
            confab.changeLimit(Limit.VALUE_BYTES, 5).join();
        }
        try (Confab again = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
            assertThat(again.status().rules()).isEqualTo(6);
            assertThatThrownBy(() -> again.map("free").put("a", "123456").join())
                    .hasMessageContaining("the value of a");
        }
    }

    /** Whoever is asked, the leader asks all voters, and names those that do not answer. */
    @Test
    @SuppressWarnings("try") // one is closed in the middle
    @Tag("system")
    void shouldUpgradeTheRulesOnlyWhileAllVotersAreThere() throws IOException {
        ConfabOptions first = ReleasedData.builder(new ReleasedFiles("0.1.0").unpackData(home))
                .electionTimeout(TestCluster.STEADY)
                .writeDeadline(TestCluster.PATIENCE)
                .build();
        try (Confab one = Confab.start(first).awaitReady(TestCluster.PATIENCE)) {
            try (Confab two = join(one, "two")) {
                try (Confab three = join(one, "three")) {
                    await().atMost(TestCluster.PATIENCE)
                            .until(() -> Stream.of(one, two, three)
                                    .allMatch(node -> node.status().isVoter()));
                }

                for (Confab node : List.of(one, two)) {
                    assertThatThrownBy(() -> node.upgradeRules().join())
                            .hasCauseExactlyInstanceOf(IllegalStateException.class)
                            .hasMessageContaining("no answer came from [three]");
                }
                assertThat(two.status().rules()).isEqualTo(1);

                try (Confab again = join(one, "three")) {
                    Members.awaitKnown(List.of(one, two, again)); // at its new port
                    CompletableFuture.allOf(again.upgradeRules(), one.upgradeRules(), two.upgradeRules())
                            .join();

                    assertThat(List.of(one, two, again))
                            .allSatisfy(
                                    node -> assertThat(node.status().rules()).isEqualTo(6));
                }
            }
        }
    }

    private Confab join(Confab seed, String name) {
        ConfabOptions options = ConfabOptions.builder()
                .cluster("released")
                .node(name)
                .seeds(List.of(seed.status().address()))
                .dataDirectory(home.resolve(name))
                .electionTimeout(TestCluster.STEADY)
                .writeDeadline(TestCluster.PATIENCE)
                .build();
        return Confab.start(options).awaitReady(TestCluster.PATIENCE);
    }
}
