package dev.confab.upgrade;

import static dev.confab.upgrade.UpgradeCluster.patiently;
import static dev.confab.upgrade.UpgradeNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.Sleep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that knows nothing of agents gives the vote of a dead voter to none, although it has a data directory. */
@Tag("system")
final class AgentRoleTest {
    private final List<String> seeds = FreePorts.addresses(3);

    @Test
    @SuppressWarnings("try") // the follower only has to run
    void shouldLeaveTheVoteOfADeadVoterToAnotherNode(@TempDir Path home) {
        Release release = Release.released("0.5.0");
        List<UpgradeNode> voters = IntStream.range(0, 3)
                .mapToObj(i -> UpgradeNode.launch(
                        new NodeRun(UpgradeProgram.IMPATIENT + i, 1), release, seeds.get(i), seeds, home))
                .toList();
        try (Confab agent = Confab.start(
                options("agent", home).label("program", "confab-agent").build())) {
            // given
            voters.forEach(UpgradeNode::awaitReady);
            agent.awaitReady(PATIENCE).map("a").put("b", "c").join();

            // when
            voters.get(2).kill();
            Sleep.atLeast(Duration.ofSeconds(15)); // to find it dead, and then several times the patience

            // then
            assertThat(voters.get(0).refusal("promote agent")).contains("agent");
            try (Confab follower = Confab.start(options("follower", home).build())) {
                patiently()
                        .until(
                                () -> voters.get(0).ask("status"),
                                status -> status.endsWith(" follower,impatient-0,impatient-1"));
            }
            assertThat(home.resolve("agent/ledger/vote")).doesNotExist();
        } finally {
            voters.forEach(UpgradeNode::kill);
        }
    }

    private ConfabOptions.Builder options(String name, Path home) {
        return ConfabOptions.builder()
                .cluster("upgrade")
                .node(name)
                .listen(FreePorts.address())
                .seeds(seeds)
                .dataDirectory(home.resolve(name))
                .writeDeadline(PATIENCE);
    }
}
