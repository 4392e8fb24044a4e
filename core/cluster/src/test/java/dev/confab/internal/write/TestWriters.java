package dev.confab.internal.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.findings.Force;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.raft.Answer;
import dev.confab.internal.raft.AppliedCommit;
import dev.confab.internal.raft.Attempt;
import dev.confab.internal.raft.LedgerListener;
import dev.confab.internal.raft.MemoryLedger;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.State;
import dev.confab.internal.supervision.Supervisor;
import dev.confab.model.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The write paths of several nodes over one ledger. A replica learns only what its own writes make it pull, so it is often old. */
final class TestWriters implements AutoCloseable {

    static final Duration LONG = Duration.ofSeconds(20);

    private static final PeerId NODE = PeerId.of("node");

    private final NodeThreads threads = new NodeThreads(NODE);
    private final List<Commit> commits = new CopyOnWriteArrayList<>();
    private final MemoryLedger ledger = new MemoryLedger(NODE, Clock.systemUTC(), threads.loop(), new Recording());
    private final AtomicLong origins = new AtomicLong();

    TestWriters() {
        start(Keyring.EMPTY)
                .write(new Command.Found(new UUID(1, 2), new Epoch(1, 3), Limits.DEFAULT))
                .join();
    }

    /** Starts one with an empty replica. */
    Path start(Keyring keyring) {
        return new Path(keyring);
    }

    /** Keeps the thread for writes busy until the result is completed. */
    CompletableFuture<Void> occupyChecks() {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        threads.writes().execute(gate::join);
        return gate;
    }

    /** From now on the watchdog ends the calls that are open and overdue. */
    void reportShortage() {
        threads.supervisor().watch("a part").failed(new OutOfMemoryError("Java heap space"));
    }

    /** Returns when the timers that are due within that time have run. */
    void awaitTimers(Duration within) {
        CompletableFuture<Void> last = new CompletableFuture<>();
        threads.later(within, () -> last.complete(null));
        last.join();
    }

    @Override
    public void close() {
        threads.end(System.nanoTime() + LONG.toNanos());
    }

    /** The write path of one node. */
    final class Path implements CatchUp {

        final Replica replica = new Replica(NODE, State.EMPTY, ReplicaLimits.DEFAULT);
        final List<String> sent = new CopyOnWriteArrayList<>();
        final AtomicLong skippedNanos = new AtomicLong();
        final AtomicLong sleptNanos = new AtomicLong();
        final AtomicLong decided = new AtomicLong();
        final CheckedWrites writes;
        final CommandSender sender;
        volatile Set<BearerToken> pendingTokens = Set.of();
        volatile OptionalLong viewAgeNanos = OptionalLong.empty();
        private volatile LongSupplier nanoTime = System::nanoTime;
        private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
        private volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);

        private Path(Keyring keyring) {
            sender = new CommandSender(
                    this::deliver,
                    origins.incrementAndGet(),
                    () -> replica.state().head(),
                    this::now,
                    Runnable::run,
                    new Supervisor("a", System::nanoTime).watch("the sender"));
            Writer writer = new Writer(
                    sender, replica, this, threads, this::now, revision -> CompletableFuture.completedFuture(null));
            RecentView view =
                    new RecentView(writer, replica, (epoch, now) -> viewAgeNanos, () -> now() + sleptNanos.get());
            writes = new CheckedWrites(
                    writer, replica, new NodeChecks(keyring, Clock.systemUTC()), view, threads, this::now);
        }

        private long now() {
            return nanoTime.getAsLong() + skippedNanos.get();
        }

        /** From now on only {@link #skippedNanos} moves its clock. */
        void stopClock() {
            long stopped = System.nanoTime();
            nanoTime = () -> stopped;
        }

        private CompletableFuture<List<Answer>> deliver(
                Attempt attempt, byte[] items, BearerToken token, Duration atMost) {
            if (pendingTokens.contains(token)) {
                return CompletableFuture.failedFuture(new TokenPendingException());
            }
            sent.add(new String(items, ISO_8859_1));
            return gate.thenCompose(open -> ledger.propose(items)).thenCompose(given -> {
                decided.incrementAndGet();
                return answers.thenApply(open -> given);
            });
        }

        CompletableFuture<Outcome> write(Command command) {
            return write(command, LONG);
        }

        CompletableFuture<Outcome> write(Command command, Duration deadline) {
            return writes.write(new Requester("alice", ""), command, deadline)
                    .orTimeout(LONG.toSeconds(), TimeUnit.SECONDS);
        }

        CompletableFuture<Outcome> force(Command command) {
            Requester by =
                    new Requester("alice", "", BearerToken.NONE, any -> true, Requester.Origin.APPLICATION, Force.ALL);
            return writes.write(by, command, LONG);
        }

        Deadline deadline(Duration limit) {
            return Deadline.ofWrite(limit, this::now);
        }

        /** Holds up what it sends from now on, until the result is completed. */
        CompletableFuture<Void> hold() {
            gate = new CompletableFuture<>();
            return gate;
        }

        /** Holds up the leader's answers from now on, until the result is completed. */
        CompletableFuture<Void> holdAnswers() {
            answers = new CompletableFuture<>();
            return answers;
        }

        /** Brings the replica up to date without a write. */
        State pull() {
            CompletableFuture.runAsync(this::offerAll, threads.loop()).join();
            return replica.state();
        }

        private void offerAll() {
            commits.stream()
                    .filter(commit -> commit.revision() > replica.state().revision())
                    .forEach(replica::offer);
        }

        @Override
        public void heard(Commit commit) {}

        @Override
        public void missing(long revision) {
            threads.loop().execute(this::offerAll);
        }
    }

    private final class Recording implements LedgerListener {
        @Override
        public void onCommits(List<AppliedCommit> steps) {
            steps.forEach(step -> commits.add(step.commit()));
        }

        @Override
        public void onJump(State state) {}

        @Override
        public void onVoters(Voters voters) {}

        @Override
        public void onFailure(Throwable cause) {}
    }
}
