package dev.confab.internal.gossip;

import static dev.confab.internal.gossip.ProtectedNode.NAMES;
import static dev.confab.internal.gossip.ProtectedNode.VOTER;
import static dev.confab.internal.gossip.ProtectedNode.record;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.MembershipCodec;
import dev.confab.internal.gossip.membership.MembershipMessage;
import dev.confab.internal.gossip.membership.ProbePayload;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.VoterNames;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node finds a voter's certificate with few connections as long as one peer is honest, and then sleeps. */
final class VoterFinderTest {

    private static final String SUBJECT = "gossip.voters";
    private static final MembershipMessage VOTES =
            new MembershipMessage.Ack(1, new ProbePayload(Head.EMPTY, true), OptionalLong.empty(), List.of());

    private ProtectedNode node = new ProtectedNode("orders");

    @Test
    void shouldFindAVoterAmongAThousandMembersInOneRoundTripAndThenSleep() {
        Hello seed = members(1_000, "orders").get(0);
        Hello voter = member("voter", VOTER);
        node.dial(seed.advertised());

        roundTrip(asked -> List.of(voter.node()));
        node.step(SUBJECT);

        assertThat(node.finder.candidates()).containsExactly(record(voter));
        assertThat(node.dialled).containsOnlyKeys(seed.advertised(), voter.advertised());
        assertThat(node.finder.nanosUntilDue()).isEqualTo(Steppable.NEVER);
    }

    @Test
    void shouldFindAVoterAlthoughAllSeedsButOneLie() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            node = new ProtectedNode("orders");
            List<Hello> members = members(300, "orders");
            Hello voter = member("voter", VOTER);
            Hello honest = members.get(random.nextInt(3));
            members.subList(0, 3).forEach(peer -> node.dial(peer.advertised()));

            roundTrip(asked -> asked.equals(honest)
                    ? List.of(voter.node())
                    : random.ints(VoterHints.NODES_MAX, 0, 300)
                            .mapToObj(i -> members.get(i).node())
                            .toList());
            node.step(SUBJECT);

            assertThat(node.finder.candidates()).as("seed %d", seed).containsExactly(record(voter));
            assertThat(node.dialled).as("seed %d", seed).hasSizeLessThanOrEqualTo(4 + 2 * VoterFinder.FANOUT);
        }
    }

    @Test
    void shouldStopOpeningConnectionsAndAskRarelyWhileNobodyKnowsAVoter() {
        node.dial(members(1_000, "orders").get(0).advertised());

        for (int round = 0; round < 100; round++) {
            roundTrip(asked -> List.of());
            node.nowNanos += node.finder.nanosUntilDue();
        }

        assertThat(node.dialled).hasSizeLessThan(20);
        assertThat(node.step(SUBJECT)).hasSize(VoterFinder.FANOUT);
        assertThat(node.finder.nanosUntilDue()).isEqualTo(VoterFinder.PAUSE_MAX.toNanos());
    }

    @Test
    void shouldOpenNoConnectionIfEnoughPeersSearchToo() {
        for (Hello peer : members(100, "orders").subList(0, VoterFinder.FANOUT)) {
            node.listening.put(
                    peer.advertised(),
                    new Hello(
                            "shop",
                            peer.node(),
                            peer.advertised(),
                            peer.incarnation(),
                            peer.peerIdentity(),
                            peer.supportedRules(),
                            true,
                            "orders"));
            node.dial(peer.advertised());
        }

        for (int round = 0; round < 10; round++) {
            roundTrip(asked -> List.of());
            node.nowNanos += node.finder.nanosUntilDue();
        }

        assertThat(node.dialled).hasSize(VoterFinder.FANOUT);
    }

    @Test
    void shouldTryWhoSaysThatItVotesUntilDisprovedAndTakeAVoterAtThatAddressLater() {
        Hello liar = member("a", "orders");
        node.hear(liar, VOTES);
        assertThat(node.finder.candidates()).containsExactly(record(liar));

        node.dial(liar.advertised());
        assertThat(node.finder.candidates()).isEmpty();

        node.connected.onClosed(liar);
        node.connected.onOpened(liar.provenAs(VOTER));
        assertThat(node.finder.candidates()).containsExactly(record(liar));
    }

    /** With datagrams, a follower loses all its connections if they were to voters that have been replaced. */
    @Test
    void shouldSearchWithoutAnyConnectionButNotWithoutAnyMember() {
        assertThat(node.finder.nanosUntilDue()).isEqualTo(Steppable.NEVER);
        members(100, "orders");
        Map<Address, Hello> later = Map.copyOf(node.listening);
        node.listening.clear();
        for (int round = 0; round < 10; round++) {
            node.step(SUBJECT);
            node.nowNanos += VoterFinder.PAUSE_MAX.toNanos();
        }

        node.listening.putAll(later);
        Hello voter = member("voter", VOTER);
        roundTrip(asked -> List.of(voter.node()));
        node.step(SUBJECT);

        assertThat(node.finder.candidates()).contains(record(voter));
    }

    /** Writes go to the first few candidates only. */
    @Test
    void shouldListWhoSaysThatItVotesEarlyIfAllNodesShareTheVotersCertificate() {
        members(20, VOTER).forEach(node.connected::onOpened);
        Hello voter = member("voter", VOTER);
        node.hear(voter, "gossip.probes", MembershipCodec.encode(VOTES));

        assertThat(node.finder.candidates()).element(VoterFinder.FANOUT).isEqualTo(record(voter));
    }

    @Test
    void shouldIgnoreHintsThatItDidNotAskFor() {
        List<Hello> members = members(3, "orders");

        node.hear(
                members.get(0),
                SUBJECT,
                new VoterHints(false, NAMES, List.of(members.get(1).node())).encode());
        node.step(SUBJECT);

        assertThat(node.dialled).isEmpty();
    }

    @Test
    void shouldConnectWithOtherVotersCertificatesButNotWithAllOfAThousand() {
        node = new ProtectedNode(VOTER);
        List<Hello> members = members(1_000, VOTER);
        Random random = new Random(1);
        node.dial(members.get(0).advertised());

        for (int round = 0; round < 10; round++) {
            roundTrip(asked -> random.ints(VoterHints.NODES_MAX, 0, 1_000)
                    .mapToObj(i -> members.get(i).node())
                    .toList());
        }

        assertThat(node.dialled).hasSizeBetween(VoterHints.NODES_MAX, 2 * VoterHints.NODES_MAX);
    }

    @Test
    void shouldNameThePeersWithTheCertificatesAskedForAndNoteOtherNames() {
        Hello asker = member("asker", "orders");
        node.connected.onOpened(asker);
        node.connected.onOpened(member("voter", VOTER));
        node.connected.onOpened(member("other", "other"));
        node.step(SUBJECT);

        node.hear(asker, SUBJECT, new VoterHints(true, VoterNames.of(List.of("other")), List.of()).encode());

        assertThat(VoterHints.decode(node.step(SUBJECT).get(0).payload()).nodes())
                .containsExactly(PeerId.of("other"));
        assertThat(node.connected.withOtherNames()).hasSize(1);
        node.connected.onClosed(asker);
        node.dialled.values().forEach(node.connected::onClosed);
        assertThat(node.connected.withOtherNames()).isEmpty();
    }

    private void roundTrip(Function<Hello, List<PeerId>> hints) {
        for (ProtectedNode.Sent question : node.step(SUBJECT)) {
            Hello asked = node.listening.get(question.to());
            node.hear(asked, SUBJECT, new VoterHints(false, NAMES, hints.apply(asked)).encode());
        }
    }

    private List<Hello> members(int count, String certificate) {
        return IntStream.range(0, count)
                .mapToObj(number -> member("n" + number, certificate))
                .toList();
    }

    private Hello member(String name, String certificate) {
        Hello peer = node.peer(name, certificate);
        node.gossip(peer, record(peer));
        return peer;
    }
}
