package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.journal.VoteFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter that went down as a candidate, before anybody heard of its term. */
@Tag("slow")
final class NewerTermTest {

    @TempDir
    private Path home;

    @Test
    void shouldCatchUpWithASilentLeaderOfAnOlderTerm() throws IOException {
        VoterGroup group = new VoterGroup(home, 3, 1, Set.of());
        try (FaultScenario scenario = new FaultScenario(group, new Random(1))) {
            // given
            group.startAll();
            scenario.settle();
            PeerId candidate = scenario.anyBut(scenario.leader());
            group.kill(candidate);
            try (VoteFile votes = VoteFile.open(group.disk(candidate), true)) {
                votes.term(votes.term() + 1);
            }
            scenario.requireWrites("two of three voters are there");

            // when
            group.start(candidate);

            // then
            await().atMost(FaultScenario.SETTLED).until(group::hasEqualHeads);
            assertThat(group.checker.violations()).isEmpty();
        }
    }
}
