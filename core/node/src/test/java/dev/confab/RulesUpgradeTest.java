package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.internal.node.LeaderCommands;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Rules;
import dev.confab.model.Limit;
import dev.confab.model.LimitExceededException;
import dev.confab.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/** The rules of a cluster whose voters all run this release, and what they do when a later one upgrades them. */
@Tag("slow")
final class RulesUpgradeTest {

    private static final String SHOP = "prod/acme/shop";
    private static final int LATER = Rules.NEWEST.version() + 1;

    @RegisterExtension
    private final TestCluster cluster = TestCluster.ofThree().steady();

    @Test
    @Execution(CONCURRENT)
    void shouldFoundANewClusterByTheNewestRules() {
        Confab node = cluster.node(1);
        assertThat(node.status().rules()).isEqualTo(Rules.NEWEST.version());

        node.upgradeRules().join(); // nothing to do
        node.changeLimit(Limit.VALUE_BYTES, 4).join();

        assertThatThrownBy(() -> cluster.node(2).map(SHOP).put("a", "12345").join())
                .hasCauseInstanceOf(LimitExceededException.class);
        assertThat(cluster.awaitEqualHeads().revision()).isEqualTo(2);

        cluster.stop(0);
        cluster.stop(2);
        assertThat(node.upgradeRules()).as("nobody is asked").isCompleted();
    }

    @Test
    @Execution(CONCURRENT)
    void shouldReadAndFollowAndSayWhatToDoWhenTheRulesAreNewerThanThisRelease() throws ReflectiveOperationException {
        cluster.node(0).map(SHOP).put("a", "1").join();

        // A leader that does not know these rules stops before it answers.
        var unused = LeaderCommands.propose(cluster.node(cluster.leader()), new Command.UpgradeRules(LATER));

        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(cluster.nodes()).allSatisfy(RulesUpgradeTest::assertOutdated));

        cluster.stop(0);
        Confab again = cluster.start(0).awaitReady(TestCluster.PATIENCE);

        assertOutdated(again);
    }

    private static void assertOutdated(Confab node) {
        Status status = node.status();
        assertThat(status.rules()).isEqualTo(LATER);
        assertThat(status.isVoter()).isFalse();
        assertThat(status.problem())
                .hasValueSatisfying(problem -> assertThat(problem)
                        .contains(
                                "version " + LATER + " of its rules",
                                "up to version " + Rules.NEWEST.version(),
                                "does not vote",
                                "Upgrade it to"));
        assertThat(node.map(SHOP).get("a")).contains("1");
    }
}
