package dev.confab.internal.write;

import dev.confab.internal.checks.Checks;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.checks.Reach;
import dev.confab.internal.concurrent.InFlight;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.schema.Violations;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.model.ClosedException;
import dev.confab.model.InvalidValueException;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Where all writes of a node begin: each gets its place in the {@link WriteQueue}, and is then sent as a {@link CheckedWrite}. Also makes
 * the same checks for previews. Thread-safe.
 */
public final class CheckedWrites {

    private final Writer writer;
    private final Replica replica;
    private final NodeChecks checks;
    private final RecentView view;
    private final WriteQueue queue;
    private final NodeThreads threads;
    private final CheckedWrite.Node node;
    private final LongSupplier nanoTime;
    private final WriteTotals totals = new WriteTotals();
    private final InFlight inFlight = new InFlight();

    public CheckedWrites(
            Writer writer,
            Replica replica,
            NodeChecks checks,
            RecentView view,
            NodeThreads threads,
            LongSupplier nanoTime) {
        this.writer = writer;
        this.replica = replica;
        this.checks = checks;
        this.view = view;
        this.queue = new WriteQueue(
                view,
                command -> KeyLock.of(command, replica.state(), checks.keyring()),
                this::mayBeRefused,
                threads,
                nanoTime);
        this.threads = threads;
        this.node = new CheckedWrite.Node(
                writer, replica, checks, queue, threads, threads.supervisor().watch("the checks of writes"), nanoTime);
        this.nanoTime = nanoTime;
        writer.observeSending(queue);
    }

    /** As {@link Writer#write}; it fails with an {@link InvalidValueException} where values break rules. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Duration deadline) {
        return write(by, command, writer.deadline(deadline), encryption());
    }

    /** As the other, with the private keys that this write may use. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Deadline deadline, Encryption encryption) {
        CheckedWrite.Call call = call(by, encryption);
        ClusterSettings settings = replica.state().settings();
        if (command instanceof Command.Sync) {
            return submit(by, command, deadline, claim -> writer.write(by, command, deadline));
        } else if (command.isFor(settings)) {
            return totals.counted(submit(by, command, deadline, claim -> send(call, command, claim)), nanoTime);
        } else if (!settings.isFounded()) {
            return totals.counted(
                    CompletableFuture.failedFuture(
                            Writer.unsupported(command, settings).orElseThrow()),
                    nanoTime);
        }
        // The cluster's rules may have been raised meanwhile.
        return inTurn(by, command, deadline, encryption, turn -> turn.sync().thenCompose(done -> turn.write(command)));
    }

    /**
     * Makes a write whose command depends on what is stored. Later writes wait until the future of its work has completed.
     *
     * @param asOfNow its command by this node's present copy, which says what it writes and how large it is
     * @param work begins in the caller's thread, or on a thread for writes
     */
    public CompletableFuture<Outcome> inTurn(
            Requester by,
            Command asOfNow,
            Deadline deadline,
            Encryption encryption,
            Function<Turn, CompletableFuture<Outcome>> work) {
        CheckedWrite.Call call = call(by, encryption);
        WriteQueue.Start start = claim -> {
            queue.takeTurn(claim);
            Turn.Steps steps = new Turn.Steps(
                    command -> send(call, command, claim),
                    () -> view.refresh(by, deadline).thenRun(claim::onSynced),
                    () -> queue.onAnswered(claim),
                    by.origin().steps(threads),
                    threads);
            return work.apply(new Turn(steps, deadline));
        };
        return totals.counted(submit(by, asOfNow, deadline, start), nanoTime);
    }

    private CompletableFuture<Outcome> submit(
            Requester by, Command command, Deadline deadline, WriteQueue.Start start) {
        return inFlight.run(
                () -> queue.submit(new Claim(by, command, deadline), start),
                () -> new ClosedException("this node is closed; start another"));
    }

    /** Takes no more writes, and returns a future that completes when those under way have ended. */
    public CompletableFuture<Void> drain() {
        return inFlight.drain();
    }

    /** Fails the writes that have not started, and takes no more. */
    public void close() {
        queue.close();
    }

    /** What became of the writes that were made here, and how long they took. */
    public WriteTotals totals() {
        return totals;
    }

    /** What the command would lead to on this node as it is now, with what is wrong with it by all rules. */
    public Rehearsal rehearse(Cause cause, Command command, Encryption encryption, @Nullable Instant now) {
        State state = replica.state();
        NodeChecks.Look look = checks.look(state, cause, command, encryption, 1);
        return Rehearsal.of(look, state, cause, now);
    }

    public Checks checks(Encryption encryption) {
        return checks.checks(encryption);
    }

    private boolean mayBeRefused(Claim claim) {
        return !claim.by().force().isAll()
                && Checks.reach(replica.state(), claim.command(), checks.now()) == Reach.REFUSES;
    }

    /** For one write or preview. */
    public Encryption encryption() {
        return new Encryption(checks.keyring());
    }

    /** Whether values of that namespace are secrets: it is sealed, or this node has a key for it. */
    public boolean isSecret(String namespace) {
        return checks.keyring().mustEncrypt(replica.state().seals(), namespace);
    }

    /** What present values break by present rules. */
    public Violations breaches(String namespace, Encryption encryption) {
        return checks.breaches(namespace, replica.state(), encryption);
    }

    /** Throws for bad texts. */
    private CheckedWrite.Call call(Requester by, Encryption encryption) {
        return new CheckedWrite.Call(by, new Cause(by.author(), replica.node().name(), by.reason()), encryption);
    }

    private CompletableFuture<Outcome> send(CheckedWrite.Call call, Command command, Claim claim) {
        return switch (command.kind()) {
            case UPDATE, ASSIGN, SCHEDULE, CHECKED, START_ROLLOUT, CONTROL_ROLLOUT ->
                command.isFor(replica.state().settings())
                        ? new CheckedWrite(node, call, command, claim).start()
                        : writer.write(call.by(), command, claim.deadline()); // which refuses it
            case FOUND, RECOVER, UPGRADE_RULES, CHANGE_LIMITS, TICK, COMPACT, ADMIT_NODES, SYNC ->
                writer.write(call.by(), command, claim.deadline());
        };
    }
}
