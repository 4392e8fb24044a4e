package dev.confab.internal.gossip.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Seeds;
import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MembershipMessage.Table;
import dev.confab.internal.gossip.membership.Update;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Proves that a node which leaves in order is not held for dead. */
@Tag("slow")
@Tag("seeded")
final class GoodbyeSimulationTest {

    private static final int JOBS = 40;

    @Test
    void shouldHearEveryGoodbyeAfterThousandsOfDepartures() {
        Seeds.each(3, seed -> {
            MemberFleet fleet = formed(seed, MemberFleet.SEEDS);
            IntStream.range(0, 4_200).forEach(i -> rememberDeparture(fleet, 1_000 + i));

            assertThat(jobsHeldForDead(fleet, 0.3)).isEmpty();
        });
    }

    @Test
    void shouldHearTheGoodbyeOfAJobThatEndsBeforeAllKnowOfIt() {
        Seeds.each(3, seed -> assertThat(jobsHeldForDead(formed(seed, 60), 0.2)).isEmpty());
    }

    @Test
    void shouldRepeatAGoodbyeForANodeThatMissedIt() {
        Seeds.each(3, seed -> {
            // given
            MemberFleet fleet = formed(seed, 5);
            for (int job = 100; job < 100 + JOBS; job++) {
                // when
                fleet.start(job);
                fleet.live(2);
                fleet.cut(List.of(3));
                fleet.leave(job);
                fleet.live(2);
                fleet.cut(List.of());
                // The repeat answers an accusation, which is sent only a few times. The next cut could drop all of
                // them.
                fleet.live(30);
                // then
                assertThat(fleet.nodes.get(3).stateOf(job)).as("job %d", job).isEqualTo(MemberState.LEFT);
            }
        });
    }

    /** Runs jobs one after the other, each for that long. */
    private static List<Integer> jobsHeldForDead(MemberFleet fleet, double seconds) {
        List<Integer> jobs = IntStream.range(100, 100 + JOBS).boxed().toList();
        for (int job : jobs) {
            fleet.start(job);
            fleet.live(seconds);
            fleet.leave(job);
            fleet.live(1);
        }
        fleet.live(30);
        return jobs.stream()
                .filter(job -> fleet.nodes.values().stream().anyMatch(node -> node.stateOf(job) != MemberState.LEFT))
                .toList();
    }

    private static void rememberDeparture(MemberFleet fleet, int number) {
        Member gone = new Member(PeerId.of("n" + number), MemberFleet.address(number), 1).as(MemberState.LEFT);
        Table table = new Table(List.of(), List.of(new Update(gone, null, 0)), false);
        fleet.nodes.values().forEach(node -> node.membership.onMessage(gone, table, fleet.network.now()));
    }

    private static MemberFleet formed(long seed, int size) {
        MemberFleet fleet = new MemberFleet(seed, size);
        fleet.liveUntil(fleet::isAgreed, 60);
        return fleet;
    }
}
