package dev.confab.internal.raft.engine;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportException;
import dev.confab.internal.raft.NotLeaderException;
import dev.confab.internal.raft.TimeoutScale;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.guard.EngineDefect;
import dev.confab.internal.raft.guard.GuardChain;
import dev.confab.internal.raft.guard.NewestStart;
import dev.confab.internal.raft.guard.TargetVoter;
import dev.confab.internal.raft.storage.RaftSerializers;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.CloseSessionRequest;
import io.atomix.protocols.raft.protocol.CloseSessionResponse;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.JoinResponse;
import io.atomix.protocols.raft.protocol.KeepAliveRequest;
import io.atomix.protocols.raft.protocol.KeepAliveResponse;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.LeaveResponse;
import io.atomix.protocols.raft.protocol.OpenSessionRequest;
import io.atomix.protocols.raft.protocol.OpenSessionResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.ReconfigureRequest;
import io.atomix.protocols.raft.protocol.ReconfigureResponse;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a voter hears from other voters and says to them: the engine's messages over our transport, both ways through a {@link
 * GuardChain} and its guards. The first place where guards act. Thread-safe.
 *
 * <p>Sessions, commands and queries do not travel: only the leader's own ledger has a session, and hands its requests to the
 * handlers that the engine registers here. So a peer cannot open a session.
 */
public final class RaftMessages extends EngineProtocol {

    /** For requests that are soon repeated if lost. Scaled by {@link TimeoutScale}, as is {@link #LONG}. */
    private static final Duration SHORT = Duration.ofSeconds(2);

    /** For voter changes, snapshot chunks and vote requests. A vote takes four forces, and one that times out can cost a term. */
    private static final Duration LONG = Duration.ofSeconds(10);

    private final VoterId self;
    private final Transport transport;
    private final TimeoutScale scale;
    private final Set<EngineDefect> leftOut;
    private final Function<PeerId, Optional<Address>> addresses;
    private final NewestStart newestStart = new NewestStart();
    private final HeartbeatCache requests = new HeartbeatCache(RaftSerializers.PROTOCOL);
    private final HeartbeatCache answers = new HeartbeatCache(RaftSerializers.PROTOCOL);
    private volatile @Nullable GuardChain guardChain;
    private volatile RequestObserver observer = (kind, voter, address) -> {};
    private volatile BooleanSupplier isOpen = () -> false;

    // What only this node's own ledger asks of the engine.
    private volatile @Nullable Function<OpenSessionRequest, CompletableFuture<OpenSessionResponse>> onOpenSession;
    private volatile @Nullable Function<CloseSessionRequest, CompletableFuture<CloseSessionResponse>> onCloseSession;
    private volatile @Nullable Function<KeepAliveRequest, CompletableFuture<KeepAliveResponse>> onKeepAlive;
    private volatile @Nullable Function<CommandRequest, CompletableFuture<CommandResponse>> onCommand;

    /** Called just before a request is sent. What it sends to that voter goes first. */
    @FunctionalInterface
    public interface RequestObserver {
        void beforeRequest(RaftRequestType kind, PeerId voter, Address address);
    }

    /** @param leftOut guards to do without: empty but in tests that look at the defect behind one */
    public RaftMessages(
            VoterId self,
            Transport transport,
            Function<PeerId, Optional<Address>> addresses,
            TimeoutScale scale,
            Set<EngineDefect> leftOut) {
        this.self = self;
        this.leftOut = Set.copyOf(leftOut);
        this.transport = transport;
        this.addresses = addresses;
        this.scale = scale;
        for (RaftRequestType kind : RaftRequestType.values()) {
            transport.onRequest(kind.subject(), (from, payload) -> hear(kind, from, payload));
        }
    }

    /** Puts the guards up, before the engine says its first word. */
    public void guard(GuardChain guarding) {
        guardChain = guarding;
    }

    void observe(RequestObserver observing) {
        observer = observing;
    }

    /** Lets peers in. Before the engine has its configuration it fails on theirs ({@code InactiveRole:76}). */
    void openWhile(BooleanSupplier isRunning) {
        isOpen = isRunning;
    }

    private CompletableFuture<byte[]> hear(RaftRequestType kind, Hello from, byte[] payload) {
        GuardChain opened = guardChain;
        if (opened == null || !isOpen.getAsBoolean()) {
            return CompletableFuture.failedFuture(new IllegalStateException("this node is not a voter at the moment"));
        }
        if (!newestStart.admits(from)) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(from.node() + " has been started again since it sent this"));
        }
        if (!TargetVoter.isMeant(self, payload) && !leftOut.contains(EngineDefect.ANOTHER_DISK_ANSWERS)) {
            return CompletableFuture.failedFuture(TargetVoter.mistaken(self));
        }
        RaftRequest request = kind.cast(requests.decode(TargetVoter.content(payload)));
        return opened.hear(VoterId.of(from).memberId(), request).thenApply(answers::encode);
    }

    @SuppressWarnings("unchecked") // an answer is of the kind of its request
    private <T extends RaftResponse> CompletableFuture<T> say(MemberId member, RaftRequest request, Duration deadline) {
        GuardChain opened = guardChain;
        return (CompletableFuture<T>)
                (opened == null
                        ? send(member, request, deadline)
                        : opened.say(member, request, admitted -> send(member, admitted, deadline)));
    }

    private CompletableFuture<RaftResponse> send(MemberId member, RaftRequest request, Duration deadline) {
        VoterId target = VoterId.of(member);
        Optional<Address> address = addresses.apply(target.node());
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(new TransportException(
                    TransportException.Kind.NOT_SENT, "the address of voter " + member.id() + " is not known yet"));
        }
        byte[] payload = TargetVoter.seal(target, requests.encode(request));
        RaftRequestType kind = RaftRequestType.of(request);
        observer.beforeRequest(kind, target.node(), address.get());
        return transport
                .request(address.get(), kind.subject(), payload, scale.apply(deadline))
                .thenApply(answers::decode);
    }

    private static <Q, A> CompletableFuture<A> askSelf(@Nullable Function<Q, CompletableFuture<A>> handler, Q request) {
        return handler == null ? CompletableFuture.failedFuture(new NotLeaderException(null)) : handler.apply(request);
    }

    public CompletableFuture<OpenSessionResponse> openSession(OpenSessionRequest request) {
        return askSelf(onOpenSession, request);
    }

    public CompletableFuture<CloseSessionResponse> closeSession(CloseSessionRequest request) {
        return askSelf(onCloseSession, request);
    }

    public CompletableFuture<KeepAliveResponse> keepAlive(KeepAliveRequest request) {
        return askSelf(onKeepAlive, request);
    }

    public CompletableFuture<CommandResponse> command(CommandRequest request) {
        return askSelf(onCommand, request);
    }

    @Override
    public CompletableFuture<JoinResponse> join(MemberId member, JoinRequest request) {
        return say(member, request, LONG);
    }

    @Override
    public CompletableFuture<LeaveResponse> leave(MemberId member, LeaveRequest request) {
        return say(member, request, LONG);
    }

    /** Until it is answered or given up, the leader brings that voter no entries. */
    @Override
    public CompletableFuture<ConfigureResponse> configure(MemberId member, ConfigureRequest request) {
        return say(member, request, SHORT);
    }

    @Override
    public CompletableFuture<ReconfigureResponse> reconfigure(MemberId member, ReconfigureRequest request) {
        return say(member, request, LONG);
    }

    @Override
    public CompletableFuture<InstallResponse> install(MemberId member, InstallRequest request) {
        return say(member, request, LONG);
    }

    @Override
    public CompletableFuture<TransferResponse> transfer(MemberId member, TransferRequest request) {
        return say(member, request, LONG);
    }

    @Override
    public CompletableFuture<PollResponse> poll(MemberId member, PollRequest request) {
        return say(member, request, SHORT);
    }

    @Override
    public CompletableFuture<VoteResponse> vote(MemberId member, VoteRequest request) {
        return say(member, request, LONG);
    }

    @Override
    public CompletableFuture<AppendResponse> append(MemberId member, AppendRequest request) {
        return say(member, request, SHORT);
    }

    @Override
    public void registerOpenSessionHandler(
            Function<OpenSessionRequest, CompletableFuture<OpenSessionResponse>> handler) {
        onOpenSession = handler;
    }

    @Override
    public void unregisterOpenSessionHandler() {
        onOpenSession = null;
    }

    @Override
    public void registerCloseSessionHandler(
            Function<CloseSessionRequest, CompletableFuture<CloseSessionResponse>> handler) {
        onCloseSession = handler;
    }

    @Override
    public void unregisterCloseSessionHandler() {
        onCloseSession = null;
    }

    @Override
    public void registerKeepAliveHandler(Function<KeepAliveRequest, CompletableFuture<KeepAliveResponse>> handler) {
        onKeepAlive = handler;
    }

    @Override
    public void unregisterKeepAliveHandler() {
        onKeepAlive = null;
    }

    @Override
    public void registerCommandHandler(Function<CommandRequest, CompletableFuture<CommandResponse>> handler) {
        onCommand = handler;
    }

    @Override
    public void unregisterCommandHandler() {
        onCommand = null;
    }
}
