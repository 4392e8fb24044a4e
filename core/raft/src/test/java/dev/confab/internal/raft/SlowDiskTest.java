package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Voters whose disks take long for each force. */
@Tag("slow")
final class SlowDiskTest {

    /** Less than an election timeout, but the four forces of a vote take more than two. */
    private static final Duration FORCE = Duration.ofMillis(160);

    @TempDir
    private Path home;

    @Test
    void shouldWriteAgainAfterTheLeaderDiedIfAVoteOutlastsTheElectionTimeout() {
        VoterGroup group = new VoterGroup(home, 3, 1, Set.of());
        try (FaultScenario scenario = new FaultScenario(group, new Random(1))) {
            // given
            group.startAll();
            scenario.settle();
            group.names.forEach(name -> group.disk(name).delayForces(FORCE));

            // when
            group.kill(scenario.leader());

            // then
            await().atMost(Duration.ofMinutes(1)).until(() -> group.leader().isPresent()); // votes may split
            scenario.requireWrites("two of three voters are there");
            assertThat(group.checker.violations()).isEmpty();
        }
    }

    @Test
    void shouldWriteIfAForceOutlastsTheDefaultTimeoutsButNotTheElectionTimeout() {
        VoterGroup group = new VoterGroup(home, 3, 1, Set.of());
        try (FaultScenario scenario = new FaultScenario(group, new Random(1))) {
            // given
            group.raiseElectionTimeout(Duration.ofSeconds(8));
            group.startAll();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> group.leader().isPresent()); // may take an election timeout or two
            scenario.settle();
            VoterGroup.Running leader = group.at(scenario.leader());
            group.names.forEach(name -> group.disk(name).delayForces(Proposer.ENTRY_MAX.plusMillis(500)));

            // when: only a further proposal makes the leader give up an entry
            CompletableFuture<Boolean> first = scenario.writer.put(leader);
            await().atMost(Duration.ofSeconds(30)).until(() -> {
                scenario.writer.put(leader);
                return first.isDone();
            });
            group.names.forEach(name -> group.disk(name).delayForces(Duration.ZERO));

            // then
            assertThat(first).isCompletedWithValue(true);
            assertThat(group.checker.violations()).isEmpty();
        }
    }
}
