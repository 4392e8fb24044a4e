package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.engine.RaftRequestType;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new leader's first word to a follower goes nowhere, and its connection does not break. */
@Tag("alone")
final class LostConfigureTest {

    @TempDir
    private Path home;

    /** Proves that the follower is not left without entries for as long as a snapshot's chunk may take: it was ten seconds. */
    @Test
    void shouldBringEntriesSoonToWhomTheConfigureWasLost() {
        try (FaultScenario scenario = new FaultScenario(new VoterGroup(home, 3, 1, Set.of()), new Random(1))) {
            // given
            scenario.group.startAll();
            scenario.settle();
            PeerId before = scenario.leader();
            PeerId follower = scenario.others(before).get(0);
            PeerId next = scenario.others(before).get(1);
            scenario.others(follower).forEach(each -> {
                scenario.group.networkFaults.close(each, follower, RaftRequestType.CONFIGURE);
                scenario.group.networkFaults.close(follower, each, RaftRequestType.POLL); // it must not lead itself
            });
            scenario.group.kill(before);
            await().until(() -> scenario.group.at(next).ledger().isLeader());

            // when
            scenario.group.startAll();
            scenario.group.heal();

            // then
            await().atMost(FaultScenario.HEARD).until(scenario.group::hasEqualHeads);
            scenario.settle();
            assertThat(scenario.group.checker.violations()).isEmpty();
        }
    }
}
