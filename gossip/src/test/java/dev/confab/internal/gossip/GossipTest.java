package dev.confab.internal.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.BroadcastCodec;
import dev.confab.internal.gossip.broadcast.BroadcastMessage;
import dev.confab.internal.gossip.broadcast.EntryLog;
import dev.confab.internal.gossip.membership.DiscoveryFormation;
import dev.confab.internal.gossip.membership.Formation;
import dev.confab.internal.gossip.membership.FormationProtocol;
import dev.confab.internal.gossip.membership.Founder;
import dev.confab.internal.gossip.membership.FoundingTerms;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MembershipCodec;
import dev.confab.internal.gossip.membership.MembershipMessage;
import dev.confab.internal.gossip.membership.MembershipOptions;
import dev.confab.internal.gossip.membership.MembershipVariants;
import dev.confab.internal.gossip.membership.ProbePayload;
import dev.confab.internal.gossip.membership.Update;
import dev.confab.internal.gossip.transport.ConnectedPeers;
import dev.confab.internal.gossip.transport.ConnectionFailures;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.MessageHandler;
import dev.confab.internal.gossip.transport.PeerIdentity;
import dev.confab.internal.gossip.transport.TestFailures;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportException;
import dev.confab.internal.gossip.transport.VoterNames;
import dev.confab.internal.gossip.wire.SupportedRules;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What {@link Gossip} makes of what comes, over a transport that only takes notes. */
final class GossipTest {

    private static final Member SELF = new Member(PeerId.of("self"), new Address("127.0.0.1", 1), 1);
    private static final Hello RELAY = new Hello(
            "shop", PeerId.of("relay"), new Address("127.0.0.1", 2), 1, PeerIdentity.NONE, SupportedRules.FIRST);
    private static final Founder FOUNDER = new Founder(SELF.id(), SELF.address(), 1);
    private static final Head AHEAD = new Head(new Epoch(1, 7), 5, Chain.EMPTY);

    private static final Member POD = new Member(PeerId.of("pod"), new Address("127.0.0.1", 3), 1);

    private static final long TICK_NANOS = 50_000_000L;
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private final Map<String, MessageHandler> handlers = new HashMap<>();
    private final List<PeerId> heard = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final List<Address> disconnected = new ArrayList<>();
    private final List<Address> refusedBy = new ArrayList<>();
    private final List<Address> seeds = new ArrayList<>();
    private final List<PeerId> voters = new ArrayList<>();
    private Head head = Head.EMPTY;
    private Optional<ConnectionFailures> failures = Optional.empty();
    private boolean isPodRefusing;
    private boolean hasDatagrams;
    private long lastPull;
    private long now = 1;
    private final Gossip gossip = gossip(Formation.seek(FOUNDER, List.of(), new Random(1), 1));

    /** A recovery chooses by whose head is whose; what a peer tells of another is not its own. */
    @Test
    void shouldNotNoteARelayedHeadUnderTheRelaysName() {
        gossip.open();

        hear(new MembershipMessage.Relayed(
                1, PeerId.of("target"), new ProbePayload(AHEAD, false), OptionalLong.empty(), List.of()));
        assertThat(heard).isEmpty();

        hear(new MembershipMessage.Ack(1, new ProbePayload(AHEAD, false), OptionalLong.empty(), List.of()));
        assertThat(heard).containsExactly(RELAY.node());
    }

    /** A probe that came while the node was put together could cost a voter its ledger. */
    @Test
    void shouldHearNobodyBeforeItIsOpen() {
        assertThat(handlers).isEmpty();

        gossip.open();

        assertThat(handlers).isNotEmpty();
    }

    /** A node that comes knows nobody's address but by hellos; it waited two seconds for an answer to what it never sent. */
    @Test
    void shouldAskAtOnceWhoIsAheadThoughItIsNotInTheTableYet() {
        gossip.open();

        hear(new MembershipMessage.Ack(1, new ProbePayload(AHEAD, false), OptionalLong.empty(), List.of()));

        assertThat(sent).contains("gossip.broadcast to " + RELAY.advertised());
    }

    @Test
    void shouldAskASecondPeerOutsideTheTableAtOnceIfTheFirstIsBusy() {
        Hello second = new Hello(
                "shop", PeerId.of("second"), new Address("127.0.0.1", 3), 1, PeerIdentity.NONE, SupportedRules.FIRST);
        MembershipMessage ahead =
                new MembershipMessage.Ack(1, new ProbePayload(AHEAD, false), OptionalLong.empty(), List.of());
        gossip.open();
        hear(ahead);
        handlers.get("gossip.membership").onMessage(second, MembershipCodec.encode(ahead));
        sent.clear();

        handlers.get("gossip.broadcast").onMessage(RELAY, BroadcastCodec.encode(new BroadcastMessage.Later(lastPull)));

        assertThat(sent).containsExactly("gossip.broadcast to " + second.advertised());
    }

    /** Its address would be dialled for as long as this node lives. One that only failed may be cut off, and come back. */
    @Test
    void shouldKeepTheConnectionToTheDeadUntilTheyAreForgotten() {
        gossip.open();
        Member gone = new Member(PeerId.of("gone"), new Address("127.0.0.1", 3), 1);
        hear(new MembershipMessage.Updates(List.of(new Update(gone, null, 0))));
        hear(new MembershipMessage.Updates(List.of(new Update(gone.as(MemberState.DEAD), null, 0))));

        live(RETENTION.dividedBy(2));
        assertThat(disconnected).isEmpty();

        live(RETENTION);
        assertThat(disconnected).containsExactly(gone.address());
    }

    /** A stale answer lists a pod after it has left, and the transport dials an address until it is told to stop. */
    @Test
    void shouldStopDiallingAddressesThatTheDiscoveryNoLongerLists() {
        Address departed = new Address("127.0.0.1", 3);
        Address listed = new Address("127.0.0.1", 4);
        gossip.open();
        gossip.discovered(List.of(departed, listed, RELAY.advertised()));

        liveBeside(RELAY, 15);
        gossip.discovered(List.of(listed));
        assertThat(disconnected).isEmpty();

        for (int i = 0; i < 2; i++) {
            liveBeside(RELAY, 20);
            gossip.discovered(List.of(listed));
        }
        assertThat(disconnected).containsExactly(departed);
    }

    /** It needs the founding record, and must not found a second cluster while its own answer is stale. */
    @Test
    void shouldAskAPeerWithAStateAboutItsClusterThoughTheDiscoveryDoesNotListIt() {
        Gossip pod = gossip(new DiscoveryFormation(FOUNDER, new FoundingTerms(1, false, false), null, new Random(1)));
        pod.open();

        hear(new MembershipMessage.Ack(1, new ProbePayload(AHEAD, false), OptionalLong.empty(), List.of()));
        pod.onTick();

        assertThat(sent).contains("gossip.formation to " + RELAY.advertised());
    }

    /** Behind a firewall that drops datagrams every node would hold every other for dead, again and again. */
    @Test
    void shouldProbeByConnectionsWhereNoDatagramIsAnswered() {
        String datagram = "datagram to " + RELAY.advertised();
        String connection = "gossip.membership to " + RELAY.advertised();
        hasDatagrams = true;
        gossip.open();
        liveBeside(RELAY, 5);
        assertThat(sent).contains(datagram);

        liveBeside(RELAY, 10);
        sent.clear();
        liveBeside(RELAY, 10);
        assertThat(sent).contains(connection).doesNotContain(datagram);

        hear("gossip.probes", new MembershipMessage.Ack(1, ProbePayload.NONE, OptionalLong.empty(), List.of()));
        sent.clear();
        liveBeside(RELAY, 5);
        assertThat(sent).contains(datagram);
    }

    @Test
    void shouldForgetTheAddressOfADeadMemberAtWhichAStrangerRefuses() {
        loseAddressOfPod(true);

        assertThat(refusedBy).isEmpty();
        assertThat(disconnected).containsExactly(POD.address());
        assertThat(gossip.members().get(POD.id()).member().state()).isEqualTo(MemberState.DEAD);
    }

    /** A stranger with another authority gets no further than TLS, and so refuses nothing. */
    @Test
    void shouldForgetTheAddressOfADeadMemberAtWhichAHandshakeFails() {
        losePod();
        gossip.confirmed(head, now);

        failures = Optional.of(TestFailures.rejected(POD.address()));
        gossip.onTick();
        sent.clear();
        live(Duration.ofMinutes(1));

        assertThat(disconnected).containsExactly(POD.address());
        assertThat(sent).isEmpty();
    }

    @Test
    void shouldProbeAForgottenAddressAgainAfterAMemberHasHadIt() {
        loseAddressOfPod(true);
        isPodRefusing = false;

        hearOf(new Member(POD.id(), POD.address(), 2));
        live(Duration.ofMinutes(2));
        assertThat(gossip.members().get(POD.id()).member().state()).isEqualTo(MemberState.DEAD);
        sent.clear();
        live(Duration.ofMinutes(1));

        assertThat(sent).contains("gossip.membership to " + POD.address());
    }

    @Test
    void shouldKeepReportingARefusalAtTheAddressOfASeed() {
        seeds.add(POD.address());
        loseAddressOfPod(true);

        assertThat(refusedBy).hasSizeGreaterThan(1);
    }

    @Test
    void shouldKeepReportingARefusalAtTheAddressOfAVoter() {
        voters.add(POD.id());
        loseAddressOfPod(true);

        assertThat(refusedBy).hasSizeGreaterThan(1);
    }

    /** Two clusters of one name must keep meeting. */
    @Test
    void shouldKeepReportingARefusalAtAnAddressThatTheDiscoveryLists() {
        gossip.discovered(List.of(POD.address()));
        loseAddressOfPod(true);

        assertThat(refusedBy).hasSizeGreaterThan(1);
    }

    /** This node may be the one that all others refuse. */
    @Test
    void shouldKeepReportingARefusalIfNoLeaderHasConfirmedTheViewSinceTheDeath() {
        loseAddressOfPod(false);

        assertThat(refusedBy).hasSizeGreaterThan(1);
    }

    private void losePod() {
        head = AHEAD;
        gossip.open();
        hearOf(POD);
        gossip.confirmed(head, now);
        live(Duration.ofSeconds(1));
        hearOf(new Member(POD.id(), POD.address(), POD.incarnation(), MemberState.DEAD, POD.nodeMetadata()));
        live(Duration.ofSeconds(1));
    }

    /** The pod dies, and for a minute a stranger refuses this node at its address. */
    private void loseAddressOfPod(boolean hasLeader) {
        losePod();
        isPodRefusing = true;
        for (int second = 0; second < 60; second++) {
            if (hasLeader) {
                gossip.confirmed(head, now);
            }
            live(Duration.ofSeconds(1));
        }
    }

    /** That node answers no probe; others say that it lives. */
    private void liveBeside(Hello peer, int seconds) {
        for (int i = 0; i < seconds; i++) {
            Member alive = new Member(peer.node(), peer.advertised(), now);
            hear(new MembershipMessage.Updates(List.of(new Update(alive, null, 0))));
            live(Duration.ofSeconds(1));
        }
    }

    private void hearOf(Member member) {
        hear(new MembershipMessage.Updates(List.of(new Update(member, null, 0))));
    }

    private void hear(MembershipMessage message) {
        hear("gossip.membership", message);
    }

    private void hear(String subject, MembershipMessage message) {
        handlers.get(subject).onMessage(RELAY, MembershipCodec.encode(message));
    }

    private void live(Duration duration) {
        for (long end = now + duration.toNanos(); now < end; now += TICK_NANOS) {
            gossip.onTick();
        }
    }

    private Gossip gossip(FormationProtocol formation) {
        MembershipOptions options = MembershipVariants.retention(RETENTION);
        AgeClock clock = new AgeClock(() -> now, () -> now / 1_000_000);
        return new Gossip(
                SELF, options, formation, log(), transport(), Runnable::run, clock, new Random(1), listener());
    }

    private Transport transport() {
        return proxy(Transport.class, (name, arguments) -> {
            if (name.equals("onMessage")) {
                handlers.put((String) arguments[0], (MessageHandler) arguments[1]);
            }
            if (name.equals("send")) {
                sent.add(arguments[1] + " to " + arguments[0]);
                if (arguments[1].equals("gossip.broadcast")
                        && BroadcastCodec.decode((byte[]) arguments[2]) instanceof BroadcastMessage.Pull pull) {
                    lastPull = pull.request();
                }
            } else if (name.equals("sendDatagram") && hasDatagrams) {
                sent.add("datagram to " + arguments[0]);
            } else if (name.equals("disconnect")) {
                disconnected.add((Address) arguments[0]);
            }
            return switch (name) {
                case "send" ->
                    isPodRefusing && arguments[0].equals(POD.address())
                            ? CompletableFuture.failedFuture(
                                    new TransportException(TransportException.Kind.REFUSED, "another cluster"))
                            : CompletableFuture.completedFuture(null);
                case "delayNanos" -> 0L;
                case "sendDatagram" -> hasDatagrams;
                case "voters" -> VoterNames.UNSET;
                case "connected" -> new ConnectedPeers(VoterNames.UNSET);
                case "certificate" -> "";
                case "peerAt" -> Optional.empty();
                case "failures" -> failures;
                default -> null;
            };
        });
    }

    private GossipListener listener() {
        return proxy(GossipListener.class, (name, arguments) -> {
            if (name.equals("onHeard")) {
                heard.add(((Hello) arguments[0]).node());
            } else if (name.equals("onRefused")) {
                refusedBy.add((Address) arguments[0]);
            }
            return switch (name) {
                case "isVoter" -> false;
                case "isSeed" -> seeds.contains(arguments[0]);
                case "voters" -> voters;
                case "leader" -> Optional.empty();
                default -> null;
            };
        });
    }

    private EntryLog log() {
        return proxy(EntryLog.class, (name, arguments) -> switch (name) {
            case "head" -> head;
            case "after" -> Optional.empty();
            case "isRival" -> false;
            default -> null;
        });
    }

    private interface Answers {

        Object to(String method, Object[] arguments);
    }

    private static <T> T proxy(Class<T> type, Answers answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> List.of("transfers", "accepts").contains(method.getName())
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : answers.to(method.getName(), arguments)));
    }
}
