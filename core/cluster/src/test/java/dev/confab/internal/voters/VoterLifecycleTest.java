package dev.confab.internal.voters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.PeerChange;
import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.context.PeerProgress;
import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.GossipListener;
import dev.confab.internal.gossip.membership.Formation;
import dev.confab.internal.gossip.membership.FormationOutcome;
import dev.confab.internal.gossip.membership.Founder;
import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MembershipOptions;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.InMemoryNetwork;
import dev.confab.internal.gossip.transport.PeerIdentity;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.gossip.transport.VoterNames;
import dev.confab.internal.leader.CommitPublisher;
import dev.confab.internal.local.ClusterBinding;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.PeerRejections;
import dev.confab.internal.local.PreparedEpoch;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.local.ReplicaLog;
import dev.confab.internal.local.RivalEpoch;
import dev.confab.internal.local.TransportSecurity;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.State;
import dev.confab.internal.write.Callers;
import dev.confab.internal.write.FixedPeers;
import dev.confab.internal.write.LeaderRoute;
import dev.confab.testing.CommitHistory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node {@code a} that is in the group with {@code b}, of which only the transport is there, so nobody leads. */
final class VoterLifecycleTest {

    private static final Duration LONG = Duration.ofSeconds(10);
    private static final PeerId SELF = PeerId.of("a");
    private static final Voters BOTH = FakeLedger.voting(0, "a", "b");

    @TempDir
    private Path home;

    private final NodeThreads threads = new NodeThreads(SELF);
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final AtomicBoolean isShort = new AtomicBoolean();
    private Transport transport;
    private Transport fellow;
    private DataDirectory directory;
    private VoterLifecycle voterLifecycle;

    private final class Deaf implements GossipListener {

        @Override
        public void onFormation(FormationOutcome outcome) {
            if (isShort.getAndSet(false)) {
                throw new OutOfMemoryError("Java heap space");
            }
        }

        @Override
        public boolean isVoter() {
            return false;
        }

        @Override
        public void onPeer(PeerChange change, Member peer) {}

        @Override
        public void onHeard(Hello from, Head head) {}

        @Override
        public void onClash(PeerId peer, Head theirs, Head ours) {}

        @Override
        public void onTwin(Hello earlier) {}

        @Override
        public void onRefused(Address by, String reason) {}
    }

    @BeforeEach
    void start() {
        transport = start("a");
        fellow = start("b");
        directory = DataDirectory.open(home, "test", SELF, 1, 1);
        voterLifecycle = voterLifecycle();
    }

    private Transport start(String name) {
        return network.start(TransportOptions.builder("test", PeerId.of(name))
                .peerIdentity(() -> new PeerIdentity(1, null))
                .build());
    }

    private VoterLifecycle voterLifecycle() {
        State state = CommitHistory.founded().state();
        ClusterBinding clusterBinding = new ClusterBinding(directory.identity(), directory, threads, state, () -> {});
        Replica replica = new Replica(SELF, state, ReplicaLimits.DEFAULT);
        Member self = new Member(SELF, transport.advertised(), 1, MemberState.ALIVE, NodeMetadata.NONE);
        Gossip gossip = new Gossip(
                self,
                MembershipOptions.of(List.of(), MembershipOptions.MEMBERS_MAX),
                Formation.settled(founder(transport, "a"), founding()),
                new ReplicaLog(
                        replica,
                        clusterBinding,
                        PreparedEpoch.NONE,
                        new RivalEpoch(null, replica, (task, delay) -> {})),
                transport,
                threads.loop(),
                AgeClock.system(),
                new Random(1),
                new Deaf());
        CommitPublisher commitPublisher = new CommitPublisher(
                replica,
                gossip,
                threads,
                clusterBinding,
                voters -> voterLifecycle.onVoters(voters),
                failure -> {},
                refused -> {},
                () -> {});
        Callers callers = new Callers(transport, token -> new CompletableFuture<>(), (task, delay) -> {});
        NodeContext context = new NodeContext(
                options(),
                Clock.systemUTC(),
                threads,
                directory,
                transport,
                gossip,
                callers,
                new LeaderRoute(SELF, callers, gossip::addressOf, FixedPeers.searchAmong()),
                replica,
                new PeerProgress(VoterNames.UNSET),
                new Readiness("a", new PeerRejections(System::nanoTime)),
                true);
        return new VoterLifecycle(context, commitPublisher, voters -> {});
    }

    private NodeOptions options() {
        return new NodeOptions(
                "test",
                SELF,
                null,
                null,
                List.of(),
                home,
                new TransportSecurity(null, null, true),
                false,
                Duration.ofMillis(300),
                Duration.ofMillis(60),
                Limits.DEFAULT,
                NodeMetadata.NONE,
                null,
                0,
                Duration.ofMinutes(2),
                null,
                Duration.ofSeconds(20),
                HistoryOptions.DEFAULT,
                /* isHistoryOnDemand= */ false,
                List.of(),
                Keyring.EMPTY,
                0,
                null,
                Duration.ofSeconds(5),
                true,
                /* areBackupsOff= */ false);
    }

    private FoundingRecord founding() {
        return new FoundingRecord(List.of(founder(transport, "a"), founder(fellow, "b")));
    }

    private static Founder founder(Transport at, String name) {
        return new Founder(PeerId.of(name), at.advertised(), 1);
    }

    @AfterEach
    void close() {
        threads.endLoop(System.nanoTime() + LONG.toNanos());
        Ledger own = voterLifecycle.ledger();
        if (own != null) {
            own.close();
        }
        threads.end(System.nanoTime() + LONG.toNanos());
        transport.close();
        fellow.close();
        directory.close();
    }

    /** Proves that a directory is never open twice: the two would promise different things under one name. */
    @Test
    void shouldNotOpenALedgerBeforeTheOneItLeftIsClosed() {
        // given
        form();
        CountDownLatch isWritten = new CountDownLatch(1);
        threads.disk().run(() -> awaitUninterruptibly(isWritten), Duration.ZERO);

        // when
        onLoop(() -> {
            voterLifecycle.leave();
            return null;
        });

        // then
        assertThat(invite()).hasValueSatisfying(why -> assertThat(why).contains("still closes"));
        assertThat(voterLifecycle.ledger()).isNull();

        // when
        isWritten.countDown();

        // then
        await().until(() -> invite().isEmpty());
        assertThat(voterLifecycle.ledger()).isNotNull();
    }

    /** Proves that a voter whose disk was not there at the start hears the others once it is. */
    @Test
    void shouldHearTheOthersWhenItsDiskIsBack() throws Exception {
        // given
        Path obstacle = Files.createDirectories(directory.ledger().resolve("vote"));
        form();
        assertThat(voterLifecycle.notice()).isPresent();
        onLoop(() -> null); // behind what was told of the voters

        // when
        Files.delete(obstacle);
        await().until(() -> voterLifecycle.notice().isEmpty());

        // then
        assertThat(refusal()).doesNotContain("is not one of the voters");
    }

    /** Proves that the voters of a disk that failed are not taken for a group without members. */
    @Test
    void shouldHearTheOthersStillWhenNobodyIsKnownToVote() {
        form();

        onLoop(() -> {
            voterLifecycle.onVoters(new Voters(0, 0, List.of(), false));
            return null;
        });

        assertThat(refusal()).doesNotContain("is not one of the voters");
    }

    /**
     * Proves that a guest hears whoever invited it last. Its files named those who voted when it was invited before, so
     * it turned a later leader away, which waited for it for as long as it led.
     */
    @Test
    void shouldHearThoseWhoInvitedItLast() {
        // given
        join(founding());
        Voters before = FakeLedger.voting(0, "x", "y");
        assertThat(onLoop(() -> voterLifecycle.invite(1, before))).isEmpty();
        await().until(() -> !voterLifecycle.ledger().voters().seats().isEmpty());

        // when
        onLoop(() -> voterLifecycle.invite(1, FakeLedger.voting(7, "b", "c")));

        // then
        assertThat(refusal()).doesNotContain("is not one of the voters");

        // when
        onLoop(() -> {
            voterLifecycle.leave();
            return null;
        });
        await().until(() -> onLoop(() -> voterLifecycle.invite(1, FakeLedger.voting(8, "b", "c")))
                .isEmpty());
        onLoop(() -> null); // behind what its files told of the voters

        // then
        assertThat(refusal()).doesNotContain("is not one of the voters");
    }

    /**
     * Proves that a guest on an emptied disk goes on as one when it was stopped before it heard of its seat. It took
     * its own files, which named its earlier disk among those who vote, for that disk's.
     */
    @Test
    void shouldBeAGuestStillWhenItIsStartedAgainBeforeItHasItsSeat() {
        // given
        VoterId earlier = new VoterId(SELF, 7);
        Founder before = new Founder(SELF, transport.advertised(), 7);
        FoundingRecord record = new FoundingRecord(List.of(before, founder(fellow, "b")));
        Voters voters = new Voters(
                1, 0, List.of(new Voters.Seat(earlier, true), new Voters.Seat(FakeLedger.id("b"), true)), true);
        join(record);
        assertThat(onLoop(() -> voterLifecycle.invite(1, voters))).isEmpty();
        await().until(() -> !voterLifecycle.ledger().voters().seats().isEmpty());
        onLoop(() -> {
            voterLifecycle.leave();
            return null;
        });
        afterTheDisk();

        // when
        join(record);

        // then
        assertThat(directory.identity().hasLedger()).isTrue();
        assertThat(voterLifecycle.ledger()).isNotNull();
        assertThat(refusal()).doesNotContain("is not one of the voters");
    }

    @Test
    void shouldVoteAfterAnErrorCutItsFoundingShort() {
        threads.step(List.of());
        isShort.set(true);

        form();

        await().until(() -> voterLifecycle.isVoting());
        assertThat(isShort).isFalse();
    }

    private void join(FoundingRecord record) {
        onLoop(() -> {
            voterLifecycle.onFormed(new FormationOutcome.Join(record));
            return null;
        });
        afterTheDisk(); // it keeps the record
        afterTheDisk(); // and opens the ledger
    }

    private void form() {
        onLoop(() -> {
            voterLifecycle.onFormed(new FormationOutcome.Form(founding()));
            return null;
        });
        afterTheDisk(); // it keeps the record
        afterTheDisk(); // and opens the ledger
    }

    private Optional<String> invite() {
        return onLoop(() -> voterLifecycle.invite(1, BOTH));
    }

    /** What the fellow hears that asks for something nobody understands. */
    private String refusal() {
        return fellow.request(transport.advertised(), "raft.vote", new byte[] {1}, LONG)
                .handle((answer, failure) -> String.valueOf(failure))
                .join();
    }

    private void afterTheDisk() {
        CompletableFuture.runAsync(() -> {}, task -> threads.disk().run(task, Duration.ZERO))
                .join();
        onLoop(() -> null);
    }

    private <T> T onLoop(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, threads.loop())
                .orTimeout(LONG.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            assertThat(latch.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
