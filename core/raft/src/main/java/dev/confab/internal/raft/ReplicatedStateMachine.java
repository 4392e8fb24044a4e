package dev.confab.internal.raft;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.raft.engine.PoisonedError;
import dev.confab.internal.raft.storage.SnapshotFrame;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.CommandParts;
import dev.confab.internal.state.DecidedRequests;
import dev.confab.internal.state.NewerRulesException;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.StateMachine;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.access.MissingRight;
import dev.confab.internal.supervision.Vitals;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.MissingCode;
import dev.confab.internal.text.Shortage;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state machine at work: applies the log's entries, tells the commits, answers what was proposed here, and goes into and
 * out of snapshots. Knows nothing of the engine. Confined to the ledger's thread, but for {@link #isPoisoned} and
 * {@link #head}.
 *
 * <p>It throws no exception at the engine, which would log it and skip the entry, and the copies would part ways. A failure poisons it:
 * it applies nothing any more and says so. Only the {@code Error} of a shortage is passed on; then discard it, or {@link #rollBack}.
 */
public final class ReplicatedStateMachine {

    private static final Log log = Log.of(ReplicatedStateMachine.class);

    private final String node;
    private final Host host;
    private final LedgerListener listener;
    private final DenialTable denials;
    private final GrantedGroups grantedGroups = new GrantedGroups(this::state);
    private StateMachine machine = new StateMachine();
    private volatile boolean isPoisoned;
    private volatile State state = State.EMPTY;

    /** The ledger around it. Called on the ledger's thread. */
    interface Host {

        /** The answers to a batch, told after its commits. */
        void onApplied(Batch batch, List<Answer> answers);

        /** Nothing will be applied any more: the ledger must neither lead nor vote. */
        void onPoisoned();

        /** Only the leader logs denials. Thread-safe. */
        default boolean isLeader() {
            return false;
        }
    }

    ReplicatedStateMachine(String node, Host host, LedgerListener listener) {
        this.node = node;
        this.host = host;
        this.listener = listener;
        this.denials = new DenialTable(node, host::isLeader);
    }

    /** The state after the last entry that was applied. Thread-safe. */
    State state() {
        return state;
    }

    /** Thread-safe. */
    DenialTable denials() {
        return denials;
    }

    /** Thread-safe. */
    GrantedGroups grantedGroups() {
        return grantedGroups;
    }

    /** Whether it takes no further part. Thread-safe. */
    boolean isPoisoned() {
        return isPoisoned;
    }

    /** How far it has come: never behind what it told. Thread-safe. */
    public Head head() {
        return state.head();
    }

    /**
     * Throws {@link NotTakenException} if voters of an older release could not read one of these items, which must not get into the log
     * before the cluster's rules are upgraded. Thread-safe.
     */
    void requireReadable(List<BatchItem> items) {
        ClusterSettings settings = state.settings();
        if (!items.stream().allMatch(item -> item.isFor(settings))) {
            throw new NotTakenException(
                    "it needs newer rules than the cluster's, which are at version " + settings.version(), null);
        }
    }

    public void apply(byte[] entry) {
        if (isPoisoned) {
            return;
        }
        try {
            Batch batch = Batch.decode(entry);
            List<Answer> answers = new ArrayList<>(batch.items().size());
            List<AppliedCommit> steps = new ArrayList<>(batch.items().size());
            List<RejectedRequest> refused = new ArrayList<>(0);
            for (int i = 0; i < batch.items().size(); i++) {
                if (!Rules.areKnown(machine.state().settings().version())) {
                    break; // what follows an upgrade is decided by rules that this voter does not support
                }
                Head before = machine.state().head();
                Applied applied = machine.apply(batch.items().get(i), batch.callerOf(i), batch.proposed());
                Epoch epoch = machine.state().head().epoch();
                answers.add(new Answer(applied.decision(), epoch, applied.commit()));
                if (applied.commit() != null) {
                    steps.add(new AppliedCommit(before, applied.commit(), machine.state()));
                }
                if (!applied.missing().isEmpty()) {
                    denials.add(
                            applied.missing(),
                            MissingRight.in(applied.decision()).isPresent(),
                            batch.proposed());
                }
                if (applied.refused() != null) {
                    refused.add(new RejectedRequest(batch.proposed(), applied.refused(), applied.decision()));
                }
            }
            state = machine.state();
            steps.forEach(step -> grantedGroups.onCommit(step.commit()));
            dropAllowedDenials(batch);
            if (!steps.isEmpty()) {
                listener.onCommits(steps);
            }
            tell(refused);
            Rules.requireKnown(state, "what follows in the ledger");
            host.onApplied(batch, answers);
        } catch (NewerRulesException e) {
            end(e);
        } catch (RuntimeException | Error e) { // the engine would skip the entry without a word
            poison(
                    "an entry of the log could not be applied after revision "
                            + machine.state().revision(),
                    e);
        }
    }

    private void dropAllowedDenials(Batch batch) {
        batch.callers().stream()
                .filter(caller -> !caller.groups().isEmpty())
                .distinct()
                .forEach(caller -> denials.dropAllowed(caller, Grants.of(state)));
    }

    /** What is told for the record only must not poison a voter. */
    private void tell(List<RejectedRequest> refused) {
        try {
            if (!refused.isEmpty()) {
                listener.onRefused(refused);
            }
        } catch (RuntimeException e) {
            log.error("[{}] could not record rejected requests; please report this", node, e);
        }
    }

    /** A poisoned state must not get into a snapshot under an index that it never reached. */
    public SnapshotFrame snapshot() throws IOException {
        if (isPoisoned) {
            throw new PoisonedError();
        }
        listener.onSnapshot();
        return SnapshotFrame.of(machine);
    }

    /**
     * Restoring what is held already, which the engine does now and then, changes nothing.
     *
     * @param length of the snapshot in bytes
     */
    public void restore(InputStream frame, int length) {
        if (isPoisoned) {
            return;
        }
        try {
            StateMachine restored = SnapshotFrame.read(frame, length);
            boolean isNews = !restored.state().head().equals(state.head());
            machine = restored;
            state = restored.state();
            grantedGroups.invalidate();
            if (isNews) {
                log.info("[{}] restored the ledger at revision {}", node, state.revision());
                listener.onJump(state);
            }
            Rules.requireKnown(state, "what follows in the ledger");
        } catch (NewerRulesException e) {
            end(e);
        } catch (IOException | RuntimeException | Error e) {
            boolean isDamage = !(e instanceof Error) && MissingCode.explain(e).isEmpty();
            poison("a snapshot of the ledger " + (isDamage ? "is damaged" : "could not be read"), e);
        }
    }

    /** Nothing is damaged, so nobody is alarmed: the node hears of the rules with the state, and says what to do. */
    private void end(NewerRulesException cause) {
        isPoisoned = true;
        log.info("[{}] this voter takes no further part: {}", node, cause.getMessage());
        host.onPoisoned();
    }

    /**
     * Goes back to the last whole entry. It forgets what it decided, and so refuses requests that may have been committed. Only for a ledger
     * without a log and other voters.
     */
    void rollBack() {
        machine = new StateMachine(state, new DecidedRequests(), new CommandParts(), machine.position());
        machine.requests().restoreFloor(state.revision());
        grantedGroups.invalidate();
        listener.onJump(state);
    }

    public void poison(String what, Throwable cause) {
        Error error = Vitals.errorIn(cause);
        if (error != null && Shortage.of(cause) != null) {
            throw error;
        }
        isPoisoned = true;
        Optional<String> missing = MissingCode.explain(cause);
        String reason = what + missing.map(text -> ": " + text).orElse("");
        String advice = missing.isPresent()
                ? "Restart it with the same data directory"
                : "Stop the node, move its data directory away and start it again";
        log.error("[{}] {}; this voter takes no further part. {}", node, reason, advice, cause);
        host.onPoisoned();
        listener.onFailure(new IllegalStateException(reason, cause));
    }
}
