package dev.confab.internal.node;

import dev.confab.gossip.Discovery;
import dev.confab.gossip.DnsDiscovery;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.context.PeerProgress;
import dev.confab.internal.gossip.DnsDiscoveryAccess;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.NodeLoop;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.health.ConnectionMonitor;
import dev.confab.internal.health.SeedContacts;
import dev.confab.internal.kubernetes.DiscoveryPoller;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.PeerRejections;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.token.TokenVerifier;
import dev.confab.internal.voters.VoterLifecycle;
import dev.confab.internal.watch.ListenerRegistry;
import dev.confab.internal.write.Callers;
import dev.confab.internal.write.LeaderRoute;
import dev.confab.internal.write.LeaderSearch;
import dev.confab.runtime.PeerEvent;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of a node that talk to others: transport, gossip and the route to the leader. It receives no messages before {@link #open}. Thread-safe. */
final class Networking {

    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(5);

    /** For a node with {@code founders} until it is ready. */
    private static final Duration FOUNDING_DISCOVERY_INTERVAL = Duration.ofSeconds(1);

    final Transport transport;
    final Gossip gossip;
    final TokenVerifier tokenVerifier;
    final Callers callers;
    final LeaderRoute route;
    final Survey survey;
    final SeedContacts contacts;
    final ConnectionMonitor connection;
    final ListenerRegistry<PeerEvent> peerWatches;
    final PeerProgress peerProgress;
    final Readiness readiness;
    final HistoryExchange histories;

    /** Completes on the loop when the member table first has another node. */
    final CompletableFuture<Void> firstPeer = new CompletableFuture<>();

    private final NodeOptions options;
    private final NodeLoop loop;
    private volatile @Nullable DiscoveryPoller discoveryPoller;
    private volatile List<Address> discovered = List.of();

    /**
     * Binds the port.
     *
     * @param voterLifecycle asked only after {@link #open}
     */
    Networking(
            NodeOptions options,
            LocalState local,
            NodeThreads threads,
            Random random,
            Supplier<VoterLifecycle> voterLifecycle) {
        PeerId name = options.node();
        PeerRejections rejections = new PeerRejections(System::nanoTime);
        CompletableFuture<Gossip> gossiping = new CompletableFuture<>(); // the port is open first
        this.options = options;
        this.loop = threads.loop();
        this.readiness = new Readiness(name.name(), rejections);
        this.tokenVerifier = new TokenVerifier(name, options.tokenIssuers());
        this.transport = NodeNetwork.transport(
                options,
                local,
                threads.supervisor(),
                hello -> gossiping.isDone() ? gossiping.join().refuse(hello) : Optional.empty());
        this.peerProgress = new PeerProgress(transport.voters());
        this.peerWatches = new ListenerRegistry<>(name.name(), "peers", threads.listeners());
        this.connection = new ConnectionMonitor(name.name(), threads.listeners(), System::nanoTime);
        this.contacts = new SeedContacts(
                SeedContacts.others(options, transport.advertised()), local.voterAddresses(), System::nanoTime);
        transport.onStateChange(contacts::onConnection);
        GossipEvents events = new GossipEvents(
                options,
                peerWatches,
                peerProgress,
                connection,
                rejections,
                readiness,
                voterLifecycle,
                this::knownLeader,
                firstPeer,
                threads::wakeLoop);
        Gossip made = NodeNetwork.gossip(options, local, transport, loop, random, events);
        gossiping.complete(made);
        this.gossip = made;
        this.callers = new Callers(transport, tokenVerifier::verify, (task, delay) -> threads.later(delay, task));

        this.route = new LeaderRoute(
                name,
                callers,
                made::addressOf,
                new LeaderSearch(new LeaderCandidates(made, transport, options.seeds()), System::nanoTime, random));
        route.refuseWritesWhile(local.rivalEpoch()::problem);
        this.survey = new Survey(name, transport, loop, System::nanoTime);
        this.histories = new HistoryExchange(made, transport, route::leader, random);
        transport.accept(); // only now can gossip refuse a peer
    }

    private Optional<PeerId> knownLeader() {
        return route.leader();
    }

    /** What the parts that build on this one need. */
    NodeContext context(Clock clock, NodeThreads threads, LocalState local, boolean mayVote) {
        return new NodeContext(
                options,
                clock,
                threads,
                local.directory(),
                transport,
                gossip,
                callers,
                route,
                local.replica(),
                peerProgress,
                readiness,
                mayVote);
    }

    /** Begins to receive messages. */
    void open() {
        gossip.open();
    }

    void startDiscovery(Supervisor supervisor) {
        Discovery discovery = options.discovery();
        if (discovery == null) {
            return;
        }
        boolean isReplaceable = options.isReplaceable();
        discoveryPoller = new DiscoveryPoller(
                options.node(),
                supervisor.watch("the discovery thread"),
                isReplaceable && discovery instanceof DnsDiscovery dns
                        ? () -> DnsDiscoveryAccess.DNS.get().lookUp(dns)
                        : discovery,
                () -> isReplaceable && !readiness.isReady() ? FOUNDING_DISCOVERY_INTERVAL : DISCOVERY_INTERVAL,
                found -> loop.execute(() -> onDiscovered(found)),
                failure -> loop.execute(() -> onDiscoveryFailed(failure)));
    }

    /** The latest answer of the discovery; empty if that failed. */
    List<Address> discovered() {
        return discovered;
    }

    private void onDiscoveryFailed(String why) {
        discovered = List.of();
        gossip.discardDiscoveryAnswer(why);
    }

    private void onDiscovered(List<Address> found) {
        discovered = found;
        gossip.discovered(found);
        if (options.isReplaceable()) {
            gossip.probeUnheard();
        }
    }

    void stopDiscovery() {
        DiscoveryPoller poller = discoveryPoller;
        if (poller != null) {
            poller.close();
            loop.execute(() -> gossip.discardDiscoveryAnswer("this node is closing")); // so that it founds nothing now
        }
    }
}
