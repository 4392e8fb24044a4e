package dev.confab.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.NettyTransport;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.raft.Answer;
import dev.confab.internal.raft.AnswersCodec;
import dev.confab.internal.raft.Attempt;
import dev.confab.internal.raft.NotTakenException;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Rules;
import dev.confab.internal.write.BearerToken;
import dev.confab.internal.write.Callers;
import dev.confab.internal.write.FixedPeers;
import dev.confab.internal.write.LeaderRoute;
import dev.confab.model.Outcome;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that has gossiped its own address under the leader's name, and answers each write with "committed". */
@Tag("slow")
final class ForgedLeaderTest {

    private static final PeerId LEADER = PeerId.of("leader");

    private final List<BearerToken> received = new CopyOnWriteArrayList<>();

    @Test
    void shouldGiveItNeitherAWriteNorAToken() {
        try (Transport forger = leaderWith("tenant.example");
                Transport follower = start(PeerId.of("follower"), "orders.example")) {
            LeaderRoute route = route(follower, forger);

            for (BearerToken token : List.of(BearerToken.NONE, new BearerToken("secret"))) {
                assertThat(route.deliver(
                                new Attempt(7, 1, Attempt.NO_TICKET), new byte[] {1}, token, TestCluster.PATIENCE))
                        .failsWithin(TestCluster.PATIENCE)
                        .withThrowableThat()
                        .withCauseInstanceOf(NotTakenException.class)
                        .withMessageContaining("must have a voter's certificate");
            }
            assertThat(received).isEmpty();
        }
    }

    @Test
    void shouldBelieveTheSameAnswerFromAVotersCertificate() {
        try (Transport leader = leaderWith(TestAuthority.VOTER);
                Transport follower = start(PeerId.of("follower"), "orders.example")) {
            BearerToken token = new BearerToken("secret");

            assertThat(route(follower, leader)
                            .deliver(new Attempt(7, 1, Attempt.NO_TICKET), new byte[] {1}, token, TestCluster.PATIENCE))
                    .succeedsWithin(TestCluster.PATIENCE);
            assertThat(received).containsExactly(token);
        }
    }

    private Transport leaderWith(String certificate) {
        Transport transport = start(LEADER, certificate);
        Answer committed = new Answer(new Decision.Decided(new Outcome.Committed(7, true)), Epoch.NONE, null);
        callers(transport).serve("ledger.attempt", (from, token, items) -> {
            received.add(token);
            return CompletableFuture.completedFuture(AnswersCodec.encode(List.of(committed)));
        });
        return transport;
    }

    private static LeaderRoute route(Transport follower, Transport leader) {
        return new LeaderRoute(
                PeerId.of("follower"),
                callers(follower),
                peer -> Optional.of(leader.advertised()),
                FixedPeers.searchAmong(LEADER));
    }

    private static Callers callers(Transport transport) {
        return new Callers(transport, token -> new CompletableFuture<>(), (task, delay) -> {});
    }

    private static Transport start(PeerId node, String certificate) {
        return NettyTransport.start(TransportOptions.builder("test", node)
                .supportedRules(Rules.NEWEST)
                .tls(TestAuthority.tls(certificate).voters(TestAuthority.VOTER))
                .subjectRules(SubjectRules::of)
                .build());
    }
}
