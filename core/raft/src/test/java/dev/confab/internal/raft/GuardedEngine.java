package dev.confab.internal.raft;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.journal.AcknowledgedPosition;
import dev.confab.internal.raft.engine.GuardedRaftContext;
import dev.confab.internal.raft.engine.LedgerType;
import dev.confab.internal.raft.engine.RaftMembership;
import dev.confab.internal.raft.engine.RaftMessages;
import dev.confab.internal.raft.engine.RaftThreads;
import dev.confab.internal.raft.guard.EngineDefect;
import dev.confab.internal.raft.guard.EngineState;
import dev.confab.internal.raft.guard.GuardChain;
import dev.confab.internal.raft.guard.RaftGuards;
import dev.confab.internal.raft.storage.AcknowledgedPositionStore;
import dev.confab.internal.raft.storage.DiskGuard;
import dev.confab.internal.raft.storage.RaftFiles;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.impl.DefaultPrimitiveTypeRegistry;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The real engine as voter {@code a} of three, behind its guards, on a directory and with clocks of the test. The others are
 * what the test says in their name; nothing happens by itself, for an election timeout is an hour.
 */
public final class GuardedEngine implements AutoCloseable {

    public static final MemberId SELF = MemberId.from("a");
    public static final MemberId B = MemberId.from("b");
    public static final MemberId C = MemberId.from("c");
    public static final Duration ELECTION_TIMEOUT = Duration.ofHours(1);
    public static final Duration HEARTBEAT = Duration.ofMinutes(20);

    private static final Address NOWHERE = new Address("memory", 1);

    public final GuardedRaftContext context;
    public final RaftGuards raftGuards;
    public final AtomicLong nanos = new AtomicLong();
    private final GuardChain guardChain;

    public GuardedEngine(Path directory, EngineDefect... leftOut) {
        this(directory, new InMemoryAcknowledgedPosition(AcknowledgedPosition.NOTHING), leftOut);
    }

    GuardedEngine(Path directory, AcknowledgedPositionStore positionStore, EngineDefect... leftOut) {
        this(LedgerFixtures.options(directory, ELECTION_TIMEOUT, HEARTBEAT), positionStore, leftOut);
    }

    GuardedEngine(LedgerOptions options, AcknowledgedPositionStore positionStore, EngineDefect... leftOut) {
        this(options, positionStore, silence(), leftOut);
    }

    GuardedEngine(
            LedgerOptions options,
            AcknowledgedPositionStore positionStore,
            Transport transport,
            EngineDefect... leftOut) {
        this(options, positionStore, transport, List.of(SELF, B, C), leftOut);
    }

    private GuardedEngine(
            LedgerOptions options,
            AcknowledgedPositionStore positionStore,
            Transport transport,
            List<MemberId> voters,
            EngineDefect... leftOut) {
        VoterId self = VoterId.of(SELF);
        RaftMessages messages =
                new RaftMessages(self, transport, peer -> Optional.of(NOWHERE), TimeoutScale.NONE, Set.of(leftOut));
        ReplicatedStateMachine.Host host = new ReplicatedStateMachine.Host() {
            @Override
            public void onApplied(Batch batch, List<Answer> answers) {
                // nobody proposes
            }

            @Override
            public void onPoisoned() {
                // nothing to apply
            }
        };
        LedgerType type = new LedgerType(new ReplicatedStateMachine(SELF.id(), host, new RecordingListener()));
        RaftThreads threads = LedgerFixtures.threads(failure -> {});
        RaftFiles files = RaftFiles.open(options, new DiskGuard(failure -> {}));
        context = threads.build(() -> new GuardedRaftContext(
                SELF,
                new RaftMembership(self, NOWHERE),
                messages,
                files,
                new DefaultPrimitiveTypeRegistry(List.of(type)),
                threads,
                Set.of(leftOut)));
        context.setElectionTimeout(ELECTION_TIMEOUT);
        context.setHeartbeatInterval(HEARTBEAT);
        raftGuards = new RaftGuards(context, positionStore, files.log(), nanos::get, Set.of(leftOut));
        guardChain = new GuardChain(context, raftGuards.inOrder());
        messages.guard(guardChain);
        context.getCluster().bootstrap(voters);
        run(() -> {});
    }

    /** An engine that adds a reply to that list for each request that it sends; the test completes them. */
    static GuardedEngine answeredBy(List<CompletableFuture<byte[]>> replies, Path directory, EngineDefect... leftOut) {
        return answeredBy(replies, directory, List.of(SELF, B, C), leftOut);
    }

    static GuardedEngine answeredBy(
            List<CompletableFuture<byte[]>> replies, Path directory, List<MemberId> voters, EngineDefect... leftOut) {
        Transport transport = transport(() -> {
            CompletableFuture<byte[]> reply = new CompletableFuture<>();
            replies.add(reply);
            return reply;
        });
        return new GuardedEngine(
                LedgerFixtures.options(directory, ELECTION_TIMEOUT, HEARTBEAT),
                new InMemoryAcknowledgedPosition(AcknowledgedPosition.NOTHING),
                transport,
                voters,
                leftOut);
    }

    /** Takes every request and answers none, neither with a failure. */
    static Transport silence() {
        return transport(CompletableFuture::new);
    }

    /** Answers requests with those replies, and does nothing else. */
    static Transport transport(Supplier<CompletableFuture<byte[]>> replies) {
        return (Transport) Proxy.newProxyInstance(
                Transport.class.getClassLoader(),
                new Class<?>[] {Transport.class},
                (proxy, method, arguments) -> method.getName().equals("request") ? replies.get() : null);
    }

    public RaftResponse hear(MemberId from, RaftRequest request) {
        return within(guardChain.hear(from, request));
    }

    public CompletableFuture<RaftResponse> sent(RaftRequest request) {
        return get(() -> guardChain.say(B, request, admitted -> CompletableFuture.completedFuture(null)));
    }

    /** What leaves this node in the place of that request. */
    public RaftRequest said(RaftRequest request) {
        List<RaftRequest> left = new ArrayList<>();
        run(() -> guardChain.say(B, request, admitted -> {
            left.add(admitted);
            return CompletableFuture.completedFuture(null);
        }));
        return left.get(0);
    }

    public void run(Runnable onTheEnginesThread) {
        get(() -> {
            onTheEnginesThread.run();
            return true;
        });
    }

    public <T> T get(Supplier<T> onTheEnginesThread) {
        return within(CompletableFuture.supplyAsync(onTheEnginesThread, context.getThreadContext()));
    }

    EngineState state() {
        return new EngineState(context);
    }

    public long lastIndex() {
        return get(() -> context.getLogWriter().getLastIndex());
    }

    /** An append of entries that do nothing, one of each of those terms. */
    public static AppendRequest append(
            MemberId leader, long term, long prevIndex, long prevTerm, long commitIndex, long... terms) {
        List<RaftLogEntry> entries = new ArrayList<>();
        for (long each : terms) {
            entries.add(new InitializeEntry(each, 1));
        }
        return new AppendRequest(term, leader.id(), prevIndex, prevTerm, entries, commitIndex);
    }

    private static <T> T within(CompletableFuture<T> future) {
        return future.orTimeout(10, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        context.close();
    }
}
