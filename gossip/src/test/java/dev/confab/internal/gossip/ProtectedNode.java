package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.EntryLog;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MembershipCodec;
import dev.confab.internal.gossip.membership.MembershipMessage;
import dev.confab.internal.gossip.membership.MembershipOptions;
import dev.confab.internal.gossip.membership.MembershipVariants;
import dev.confab.internal.gossip.membership.Update;
import dev.confab.internal.gossip.transport.ConnectedPeers;
import dev.confab.internal.gossip.transport.ConnectionFailures;
import dev.confab.internal.gossip.transport.ConnectionState;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.MessageHandler;
import dev.confab.internal.gossip.transport.PeerIdentity;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.VoterNames;
import dev.confab.internal.gossip.wire.SupportedRules;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The membership and voter finder of a node that believes only {@link #VOTER}, in virtual time, over a transport that takes notes. */
final class ProtectedNode {

    static final String VOTER = "config";
    static final VoterNames NAMES = VoterNames.of(List.of(VOTER));
    static final Member SELF = new Member(PeerId.of("self"), new Address("self", 1), 1);

    /** Who answers at each address. */
    final Map<Address, Hello> listening = new HashMap<>();

    final Map<Address, Hello> dialled = new HashMap<>();
    final List<Sent> sent = new ArrayList<>();
    final ConnectedPeers connected = new ConnectedPeers(NAMES);
    final GossipMessenger messenger;
    final MembershipEndpoint membership;
    final VoterFinder finder;
    long nowNanos = 1;
    Optional<ConnectionFailures> failures = Optional.empty();

    private final String certificate;
    private final Map<String, MessageHandler> handlers = new HashMap<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    @SuppressWarnings("ArrayRecordComponent")
    record Sent(Address to, String subject, byte[] payload) {}

    ProtectedNode(String certificate, MembershipOptions options) {
        this.certificate = certificate;
        Transport transport = proxy(Transport.class, this::transport);
        GossipListener listener = proxy(GossipListener.class, (name, ignored) -> name.equals("isVoter") ? false : null);
        EntryLog log = proxy(EntryLog.class, (name, ignored) -> Head.EMPTY);
        messenger = new GossipMessenger(transport, tasks::add, null, () -> nowNanos, (by, reason) -> {});
        ViewAge age = new ViewAge(new AgeClock(() -> nowNanos, () -> nowNanos / 1_000_000));
        membership = new MembershipEndpoint(SELF, options, log, age, messenger, new Random(1), listener);
        finder = new VoterFinder(transport, membership, messenger);
        membership.open((by, from, head) -> {});
        finder.open();
    }

    ProtectedNode(String certificate) {
        this(certificate, MembershipVariants.DEFAULT);
    }

    /** A peer that listens at an address of its name. */
    Hello peer(String name, String itsCertificate) {
        Hello peer = new Hello(
                        "shop", PeerId.of(name), new Address(name, 1), 5, PeerIdentity.NONE, SupportedRules.FIRST)
                .provenAs(itsCertificate);
        listening.put(peer.advertised(), peer);
        return peer;
    }

    static Member record(Hello peer) {
        return new Member(peer.node(), peer.advertised(), peer.incarnation());
    }

    void dial(Address to) {
        Hello peer = listening.get(to);
        if (!dialled.containsKey(to)) {
            dialled.put(to, peer);
            Optional.ofNullable(peer).ifPresent(connected::onOpened);
        }
    }

    void gossip(Hello from, Member record) {
        hear(from, new MembershipMessage.Updates(List.of(new Update(record, null, 0))));
    }

    void hear(Hello from, MembershipMessage message) {
        hear(from, "gossip.membership", MembershipCodec.encode(message));
    }

    void hear(Hello from, String subject, byte[] payload) {
        handlers.get(subject).onMessage(from, payload);
        runTasks();
    }

    /** Steps the finder, and returns what was sent on that subject since the last call. */
    List<Sent> step(String subject) {
        runTasks();
        finder.onTick();
        runTasks();
        List<Sent> taken =
                sent.stream().filter(each -> each.subject().equals(subject)).toList();
        sent.clear();
        return taken;
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private Object transport(String method, Object[] arguments) {
        return switch (method) {
            case "advertised" -> SELF.address();
            case "delayNanos" -> 0L;
            case "voters" -> NAMES;
            case "certificate" -> certificate;
            case "failures" -> failures;
            case "connected" -> connected;
            case "onMessage" -> handlers.put((String) arguments[0], (MessageHandler) arguments[1]);
            case "peerAt" -> Optional.ofNullable(dialled.get(arguments[0]));
            case "state" ->
                !dialled.containsKey(arguments[0])
                        ? ConnectionState.DISCONNECTED
                        : dialled.get(arguments[0]) == null ? ConnectionState.RECONNECTING : ConnectionState.CONNECTED;
            case "send" -> {
                dial((Address) arguments[0]);
                sent.add(new Sent((Address) arguments[0], (String) arguments[1], (byte[]) arguments[2]));
                yield CompletableFuture.completedFuture(null);
            }
            case "sendDatagram" -> true;
            default -> null;
        };
    }

    private static <T> T proxy(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
    }
}
