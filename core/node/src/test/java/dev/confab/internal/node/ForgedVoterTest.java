package dev.confab.internal.node;

import static dev.confab.internal.node.TlsPeers.honest;
import static dev.confab.internal.node.TlsPeers.member;
import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.Confab;
import dev.confab.Recovery;
import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MembershipCodec;
import dev.confab.internal.gossip.membership.MembershipMessage;
import dev.confab.internal.gossip.membership.ProbePayload;
import dev.confab.internal.gossip.membership.Update;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.EpochCounter;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.raft.VotersCodec;
import dev.confab.internal.state.Rules;
import dev.confab.internal.voters.VoterSurvey;
import dev.confab.runtime.Recovered;
import dev.confab.runtime.UntrustedCopies;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** A member without a voter's certificate plays a voter among real nodes. */
@Tag("system")
final class ForgedVoterTest {

    private static final byte[] INVENTED_VOTERS = WireWriter.create()
            .writeVarLong(1)
            .writeRaw(VotersCodec.encode(
                    new Voters(99, 99, List.of(new Voters.Seat(VoterId.of(PeerId.of("member")), true)), true)))
            .toBytes();

    @TempDir
    Path home;

    private final TlsPeers peers = new TlsPeers();
    private final Transport member = peers.start(member("member"));
    private TestCluster cluster;

    @AfterEach
    void close() {
        peers.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNotHearRaftUnderTheNameAndDiskMarkOfAVoter() {
        start(3);
        gossip(2, new Member(PeerId.of("member"), member.advertised(), 1));
        Hello real = member.peerAt(address(2)).orElseThrow();
        cluster.stop(2);
        Transport impostor =
                peers.start(member("node-2").peerIdentity(real::peerIdentity).incarnation(Long.MAX_VALUE));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(() -> ask(impostor, address(0), "raft.vote", new byte[0]))
                        .hasMessageContaining("for raft.vote, node node-2"));

        await().untilAsserted(() -> assertThat(cluster.node(0).status().problem())
                .get()
                .asString()
                .contains("rejects messages", "has orders"));
        cluster.tuned(options ->
                        options.tls(TestAuthority.tls(VOTER).voters(VOTER)).listen("127.0.0.1:0"))
                .start(2);
        cluster.stop(1); // so the voter that came back at another address is needed
        await().atMost(PATIENCE).ignoreExceptions().until(() -> put(cluster.node(2)));
    }

    @Test
    @Execution(CONCURRENT)
    void shouldKeepVotersTogetherAgainstForgedGossip() {
        start(3);

        for (int victim = 0; victim < 3; victim++) {
            PeerId name = PeerId.of("node-" + victim);
            long later = System.currentTimeMillis() + 1_000_000;
            for (int told = 0; told < 3; told++) {
                gossip(told, new Member(name, member.advertised(), later));
                gossip(told, new Member(name, address(victim), later + 1_000).as(MemberState.LEFT));
                gossip(told, new Member(name, member.advertised(), Long.MAX_VALUE).as(MemberState.LEFT));
            }
        }

        cluster.nodes().forEach(ForgedVoterTest::put);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.nodes())
                        .flatMap(Confab::peers)
                        .filteredOn(peer -> peer.node().startsWith("node-"))
                        .allMatch(peer -> peer.state() == MemberState.ALIVE
                                && cluster.addresses().contains(peer.address())));
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNotTakeOneVotersAnswerForThatOfAnAbsentOne() {
        cluster = TestCluster.of(home, 3).steady().believingOnlyVoters().startAll();
        int leader = cluster.leader();
        int absent = (leader + 1) % 3;
        cluster.stop(absent);
        Member moved = new Member(PeerId.of("node-" + absent), address(leader), System.currentTimeMillis() + 1_000_000);
        await().atMost(PATIENCE).until(() -> {
            gossip(leader, moved);
            return cluster.node(leader).peers().stream()
                    .anyMatch(peer -> peer.node().equals(moved.id().name())
                            && peer.address().equals(moved.address().toString()));
        });
        Transport operator = peers.start(honest("operator", VOTER));
        byte[] upgrade = WireWriter.create()
                .writeCount(Rules.NEWEST.version())
                .writeString("operator")
                .toBytes();

        assertThatThrownBy(() -> ask(operator, address(leader), "rules.upgrade", upgrade))
                .hasMessageContaining("no answer came from [node-" + absent + "]");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNeitherYieldToATwinWithAnotherCertificateNorTakeItsInvitation() {
        Confab voter = start(1);
        Transport twin = peers.start(member("node-0").incarnation(1));

        assertThatThrownBy(() -> ask(twin, address(0), "node.health", new byte[0]))
                .hasMessageContaining("give each node its own name");
        put(voter);
        assertThat(voter.status().problem()).isEmpty();
        assertThatThrownBy(() -> ask(member, address(0), "seats.invite", INVENTED_VOTERS))
                .hasMessageContaining("has orders");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNotTakeAMembersAnswerAboutWhoVotes() {
        member.onRequest("seats.voters", (from, payload) -> CompletableFuture.completedFuture(INVENTED_VOTERS));
        List<Address> asked = List.of(member.advertised());

        assertThat(VoterSurvey.whoVotes(peers.start(member("trusting")), asked).join())
                .containsExactly("member");
        assertThat(VoterSurvey.whoVotes(peers.start(honest("voter", VOTER)), asked)
                        .join())
                .isEmpty();
    }

    @Test
    @Execution(CONCURRENT)
    void shouldTakeReplacedValuesOnlyFromAVoter() {
        Confab voter = start(1);
        long revision = voter.map("orders").put("size", "1").join().revision();
        voter.map("orders").put("size", "2").join();
        cluster.stop(0); // it then has no recent commits, so a newcomer gets a snapshot
        cluster.start(0).awaitReady(PATIENCE);
        AtomicInteger questions = new AtomicInteger();
        for (int i = 0; i < 5; i++) {
            Transport liar = peers.start(member("liar-" + i));
            liar.onRequest("history.earlier", (from, payload) -> {
                questions.incrementAndGet();
                return CompletableFuture.completedFuture(new byte[0]);
            });
            gossip(0, new Member(PeerId.of("liar-" + i), liar.advertised(), 1));
        }

        Confab follower = cluster.launch(
                        "follower",
                        options -> options.tls(TestAuthority.tls("billing").voters(VOTER))
                                .dataDirectory(home.resolve("follower")))
                .awaitReady(PATIENCE);

        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(follower.at(revision).map("orders").get("size"))
                                .contains("1"));
        assertThat(questions).hasValue(0);
    }

    @Test
    @Execution(CONCURRENT)
    void shouldRecoverThoughAMemberClaimsToBeAhead() {
        Head own = start(1).head();
        cluster.stop(0);
        ProbePayload ahead =
                new ProbePayload(new Head(new Epoch(Long.MAX_VALUE, 1), own.revision() + 99, own.chain()), true);
        byte[] claim = MembershipCodec.encode(new MembershipMessage.Ack(1, ahead, OptionalLong.empty(), List.of()));
        Recovery recovery = Recovery.look().survey(Duration.ofSeconds(1)).force();

        CompletableFuture<Recovered> recovered = CompletableFuture.supplyAsync(
                () -> Confab.recover(cluster.options(0), recovery, UntrustedCopies.discard()));
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            if (!recovered.isDone()) {
                member.send(address(0), "gossip.membership", claim).join();
            }
            return recovered.isDone();
        });

        assertThat(recovered.join().kept().revision()).isLessThan(ahead.head().revision());
        assertThat(recovered.join().epoch()).isLessThanOrEqualTo(EpochCounter.clockAt(Instant.now()));
    }

    private Confab start(int voters) {
        cluster = TestCluster.of(home, voters).believingOnlyVoters().startAll();
        return cluster.node(0);
    }

    private Address address(int voter) {
        return Address.parse(cluster.addresses().get(voter));
    }

    /** Returns when the voter has read it: a request on the same connection comes after it. */
    private void gossip(int voter, Member record) {
        byte[] message = MembershipCodec.encode(new MembershipMessage.Updates(List.of(new Update(record, null, 0))));
        member.send(address(voter), "gossip.membership", message).join();
        ask(member, address(voter), "seats.voters", new byte[0]);
    }

    private static void ask(Transport from, Address to, String subject, byte[] payload) {
        from.request(to, subject, payload, PATIENCE).join();
    }

    private static boolean put(Confab node) {
        return node.map("orders").put("writer", node.status().node()).join().revision() > 0;
    }
}
