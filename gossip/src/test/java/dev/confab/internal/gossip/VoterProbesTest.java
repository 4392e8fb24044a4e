package dev.confab.internal.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.membership.MembershipMessage;
import dev.confab.internal.gossip.membership.ProbePayload;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.TestFailures;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class VoterProbesTest {

    private final ProtectedNode node = new ProtectedNode("app");
    private final Hello voter = node.peer("voter", ProtectedNode.VOTER);
    private final Hello application = node.peer("application", "app");
    private final VoterProbes probes = new VoterProbes(node.messenger, node.membership, new Random(1));

    @BeforeEach
    void meetPeers() {
        node.dial(voter.advertised());
        node.gossip(voter, ProtectedNode.record(voter));
        node.gossip(voter, ProtectedNode.record(application));
        node.hear(
                voter,
                new MembershipMessage.Ack(1, new ProbePayload(Head.EMPTY, true), OptionalLong.empty(), List.of()));
        node.sent.clear();
    }

    @Test
    void shouldProbeAVoterEveryTwoSecondsWhileALivingPeerIsUnreached() {
        node.failures = Optional.of(TestFailures.unreached(application.advertised()));

        assertThat(probedInSixSeconds()).hasSize(3).containsOnly(voter.advertised());
    }

    @Test
    void shouldSendNothingIfOnlyANodeThatIsGoneIsUnreached() {
        node.failures = Optional.of(TestFailures.unreached(new Address("gone", 1)));

        assertThat(probedInSixSeconds()).isEmpty();
    }

    @Test
    void shouldOpenNoConnection() {
        node.failures = Optional.of(TestFailures.unreached(application.advertised()));
        node.dialled.clear();

        assertThat(probedInSixSeconds()).isEmpty();
    }

    private List<Address> probedInSixSeconds() {
        for (int second = 0; second < 6; second++) {
            node.nowNanos += TimeUnit.SECONDS.toNanos(1);
            probes.onTick();
        }
        return node.sent.stream().map(ProtectedNode.Sent::to).toList();
    }
}
