package dev.confab;

import dev.confab.history.Comparison;
import dev.confab.history.PastView;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.findings.Code;
import dev.confab.internal.history.Comparisons;
import dev.confab.internal.node.Node;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.OrderRecords;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.NameList;
import dev.confab.internal.write.Outcomes;
import dev.confab.internal.write.Turn;
import dev.confab.internal.write.WriteDifferences;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings namespaces, or some keys of them, back to what they were, as one new commit: all of them or none. What is in between stays
 * in the history, and both refer to each other: {@link dev.confab.history.PastCommit#rollbackTo} and {@link
 * dev.confab.history.PastCommit#rolledBackBy}. A rollback is a commit like any other, so it can be rolled back. A temporary value that has
 * been running since the target keeps its expiry.
 *
 * <p>Under a {@linkplain Sealing sealed} prefix past ciphertext comes back as it is, unchecked by rules, and past plaintext is encrypted.
 * Values of an earlier key are encrypted again; without that private key the rollback fails with a {@link dev.confab.sealing.SealedException}.
 *
 * <p>What was is read out of what this node remembers, when {@link #preview} or {@link #commit} is called; both block on files where the
 * node has a disk. Bounded by the limits of the namespaces, not by those of a transaction. Not thread-safe.
 */
public final class Rollback {

    private final Node node;

    /** By namespace the keys; none for all of it. */
    private final Map<String, Set<String>> parts = new LinkedHashMap<>();

    /** By namespace, the present keys that get their places back. */
    private final Map<String, Set<String>> places = new LinkedHashMap<>();

    /** By namespace, the revision to which it is brought back. */
    private @Nullable ToLongFunction<String> past;

    private boolean withRules;
    private long unchangedSince = -1;
    private boolean requiresSameRollouts;
    private @Nullable String alsoUnchanged;
    private WriteContext context;

    Rollback(WriteContext context) {
        this.node = context.node();
        this.context = context.unchecked();
    }

    /** Rolls back that namespace as a whole: keys that it did not have then are removed, and the others get the order that they had. */
    public Rollback namespace(String name) {
        ConfigView.requireNamespace(name);
        parts.put(name, Set.of());
        return this;
    }

    /**
     * Rolls back those keys of that namespace only, with their places in its order; those that did not exist then are removed. A key that
     * has got another spelling gets its earlier one back.
     *
     * @throws IllegalArgumentException where there are none, or the namespace is rolled back as a whole already
     */
    public Rollback keys(String namespace, String... keys) {
        ConfigView.requireNamespace(namespace);
        Set<String> all = new TreeSet<>(List.of(keys));
        Set<String> before = parts.get(namespace);
        if (all.isEmpty() || before != null && before.isEmpty()) {
            throw new IllegalArgumentException(
                    "keys of a namespace that is not rolled back as a whole were expected, were " + all + " of "
                            + namespace);
        }
        all.addAll(before == null ? Set.of() : before);
        parts.put(namespace, all);
        return this;
    }

    /** Rolls back that list of the namespace as a whole. Throws as {@link #keys}, with which it can be combined. */
    public Rollback list(String namespace, String name) {
        return keys(namespace, ListKeys.whole(name));
    }

    /**
     * Gives those keys the places that they had, and leaves their values. Once this is called for a namespace, {@link #keys} no longer
     * moves the keys that it has now.
     */
    public Rollback places(String namespace, String... keys) {
        ConfigView.requireNamespace(namespace);
        places.computeIfAbsent(namespace, any -> new TreeSet<>()).addAll(List.of(keys));
        return this;
    }

    /** Back to that revision; see {@link ConfigMap#at(long)} for what it throws. */
    public Rollback to(long revision) {
        past = name -> revision;
        return this;
    }

    /**
     * Back to that moment, by the time that is written into each commit. If a wrong clock has dated the commits after it ahead, {@link
     * #preview} and {@link #commit} throw an {@code IllegalStateException}.
     */
    public Rollback to(Instant time) {
        past = name -> node.revisionAt(name, time);
        return this;
    }

    /** Back to what that label marks; each of several namespaces must have it, and may have it elsewhere. */
    public Rollback to(String label) {
        past = name -> new Labels(node, name).revision(label);
        return this;
    }

    /** Refuses where anything in one of the namespaces changed after that revision, as a rule that of the {@link #preview}. */
    public Rollback ifRevision(long revision) {
        if (revision < 0) {
            throw new IllegalArgumentException("the revision of a condition must be >= 0, was " + revision);
        }
        unchangedSince = revision;
        return this;
    }

    /** Lets {@link #ifRevision} also refuse if a rollout in one of the namespaces has started or ended. */
    void ifSameRollouts() {
        requiresSameRollouts = true;
    }

    /** Lets {@link #ifRevision} also refuse if that other namespace has changed. */
    void ifAlsoUnchanged(String namespace) {
        alsoUnchanged = namespace;
    }

    /** Writes on behalf of that author. Default: the node's name. */
    public Rollback as(String newAuthor) {
        context = context.as(newAuthor);
        return this;
    }

    /** Gives the reason. */
    public Rollback because(String newReason) {
        context = context.because(newReason);
        return this;
    }

    /** Takes at most that long. */
    public Rollback within(Duration newDeadline) {
        context = context.within(newDeadline);
        return this;
    }

    /** Also restores the {@linkplain Confab#schema rules} of each namespace that is rolled back as a whole. If only some keys are, the rules stay, with a warning. */
    public Rollback withRules() {
        withRules = true;
        return this;
    }

    /**
     * What it would change, exactly, if it were committed at this node's present revision. Writes nothing, and does not check limits
     * and rules; see {@link #dryRun}.
     *
     * @throws dev.confab.history.HistoryGoneException where this node does not remember that far back
     * @throws IllegalStateException where it was not said what to roll back, or to when; where this node keeps no history
     * @throws IllegalArgumentException where that label does not exist, or this node has not come to that revision
     */
    public RollbackPreview preview() {
        State present = node.replica().state();
        Encryption encryption = context.encryption();
        List<Comparison> differences = new ArrayList<>();
        List<RollbackPart> all = readParts(target());
        Command unconditional = new Command.Assign(List.of(), command(all).assignments());
        Map<String, Comparison> rehearsed = context.dryRun(unconditional).differences();
        for (RollbackPart part : all) {
            PastView then = part.then();
            SortedMap<String, String> now = part.only(present.namespace(then.name()));
            SortedMap<String, String> restored = part.pastValues();
            Stream.of(now, restored).forEach(side -> side.keySet().removeAll(part.stillTemporary()));
            Comparison values =
                    new WriteDifferences(present, then.name(), encryption).ofRestored(then.toString(), now, restored);
            Comparison effects = rehearsed.getOrDefault(then.name(), values);
            differences.add(Comparisons.withEffects(values, effects.moves(), effects.expiries()));
        }
        return new RollbackPreview(present.revision(), differences);
    }

    /**
     * Commits it. Throws as {@link #preview} does, before anything is sent. Reading the past blocks: on the disk, or with {@link
     * ConfabOptions.Builder#historyOnDemand} on the network. The node then catches up, and reads again if the time or the label stands for
     * another revision by then; what goes wrong with that fails the future.
     *
     * @return a future of {@code Committed}; of {@code Unchanged} where all was so already; of {@code Conflict} where something changed
     *     since {@link #ifRevision}. It fails as those of {@link ConfigMap} do;
     *     nothing is written if limits or rules no longer allow the past values. If a quota refuses a rollback that only removes or shortens
     *     values, it is sent again without its record, and warns of that
     */
    public CompletableFuture<Outcome> commit() {
        Map<String, Long> target = target();
        List<RollbackPart> read = readParts(target);
        Rollback asked = copy();
        // Without ifRevision, a conflict means that another node has changed what was read since the sync.
        return context.commitInTurn(
                command(read),
                turn -> turn.sync()
                        .thenCompose(done -> turn.repeat(
                                "a namespace or its order",
                                attempt -> turn.readPast(() -> asked.draft(target, read, attempt))
                                        .thenCompose(draft -> asked.write(draft, turn)),
                                conflict -> asked.unchangedSince < 0)));
    }

    private record Draft(Command.Assign command, List<String> warnings) {}

    private CompletableFuture<Outcome> write(Draft draft, Turn turn) {
        return turn.write(draft.command())
                .exceptionallyComposeAsync(
                        failure -> UnrecordedRollback.retryOf(Failures.unwrap(failure), draft.command(), context)
                                .map(again -> turn.write(again)
                                        .thenApply(outcome -> warned(outcome, List.of(UnrecordedRollback.WARNING))))
                                .orElseGet(() -> CompletableFuture.failedFuture(failure)),
                        context.steps())
                .thenApply(outcome -> warnedOfRules(warned(outcome, draft.warnings())));
    }

    /** Reads the past again only if the target has moved. */
    private Draft draft(Map<String, Long> earlierTarget, List<RollbackPart> read, int attempt) {
        Map<String, Long> target = target();
        List<RollbackPart> all = target.equals(earlierTarget)
                ? read.stream().map(each -> part(each.then())).toList()
                : readParts(target);
        Command.Assign command = command(all);
        List<Condition> conditions = new ArrayList<>(command.conditions());
        for (RollbackPart part : all) {
            // Removed keys are named one by one, so the namespace must be unchanged. The last attempts drop this
            // condition, so that a busy namespace cannot block the rollback.
            if (attempt <= NamespaceImport.CONDITIONAL_LOOKS_MAX
                    && !part.stillTemporary().isEmpty()) {
                conditions.add(new Condition.Unchanged(
                        part.then().name(), part.present().revision()));
            }
        }
        return new Draft(new Command.Assign(conditions, command.assignments()), warnings(all));
    }

    /** The caller may go on changing this one. */
    private Rollback copy() {
        Rollback copy = new Rollback(context);
        copy.parts.putAll(parts);
        places.forEach((name, keys) -> copy.places.put(name, new TreeSet<>(keys)));
        copy.past = past;
        copy.withRules = withRules;
        copy.unchangedSince = unchangedSince;
        copy.requiresSameRollouts = requiresSameRollouts;
        copy.alsoUnchanged = alsoUnchanged;
        return copy;
    }

    /**
     * What {@link #commit} would do, by what this node has now, with its limits and rules. Writes nothing; throws as {@link
     * #preview} does.
     */
    public DryRun dryRun() {
        List<RollbackPart> all = readParts(target());
        Command.Assign command = command(all);
        DryRun recorded = context.dryRun(command);
        Optional<DryRun> unrecorded = recorded.failure()
                .flatMap(refusal -> UnrecordedRollback.retryOf(refusal, command, context))
                .map(context::dryRun)
                .map(dryRun -> dryRun.mapOutcome(outcome -> warned(outcome, List.of(UnrecordedRollback.WARNING))));
        return unrecorded.orElse(recorded).mapOutcome(outcome -> warnedOfRules(warned(outcome, warnings(all))));
    }

    private Command.Assign command(List<RollbackPart> all) {
        List<Condition> conditions = new ArrayList<>();
        List<Assignment> assignments = new ArrayList<>();
        SortedMap<String, @Nullable String> notes = new TreeMap<>();
        for (RollbackPart part : all) {
            String name = part.then().name();
            if (unchangedSince >= 0) {
                conditions.add(new Condition.Unchanged(name, unchangedSince));
            }
            assignments.add(part.values());
            if (!SystemNamespaces.isReserved(name)) {
                notes.put(name, part.note().text());
                if (requiresSameRollouts && unchangedSince >= 0) {
                    conditions.add(new Condition.Unchanged(SystemNamespaces.candidates(name), unchangedSince));
                }
                if (part.isWhole()) {
                    addOrder(name, part.then().revision(), conditions, assignments);
                } else {
                    addPlaces(part, conditions, assignments);
                }
            }
        }
        if (alsoUnchanged != null && unchangedSince >= 0) {
            conditions.add(new Condition.Unchanged(alsoUnchanged, unchangedSince));
        }
        assignments.add(new Assignment(SystemNamespaces.ROLLBACKS, ImportMode.MERGE, notes));
        return new Command.Assign(conditions, assignments);
    }

    private void addOrder(String name, long revision, List<Condition> conditions, List<Assignment> assignments) {
        State present = node.replica().state();
        assignments.add(OrderWrites.restoring(name, node.history().orderAt(present, name, revision)));
        if (unchangedSince >= 0 && OrderRecords.of(present, name).revision() > revision) {
            conditions.add(new Condition.Unchanged(SystemNamespaces.order(name), unchangedSince));
        }
    }

    /** The order is written whole, so it must still be the one that this node has. */
    private void addPlaces(RollbackPart part, List<Condition> conditions, List<Assignment> assignments) {
        State present = part.present();
        part.order().ifPresent(order -> {
            assignments.add(order);
            long seen = unchangedSince < 0 ? present.revision() : Math.min(unchangedSince, present.revision());
            conditions.add(new Condition.Unchanged(order.namespace(), seen));
        });
    }

    private List<String> warnings(List<RollbackPart> all) {
        return all.stream().flatMap(part -> part.warning().stream()).toList();
    }

    private static Outcome warned(Outcome outcome, List<String> warnings) {
        return outcome instanceof Outcome.Committed ? Outcomes.warned(outcome, Code.ROLLBACK, warnings) : outcome;
    }

    private Outcome warnedOfRules(Outcome outcome) {
        List<String> partial = parts.keySet().stream()
                .filter(name -> !parts.getOrDefault(name, Set.of()).isEmpty())
                .toList();
        if (withRules && !partial.isEmpty() && !(outcome instanceof Outcome.Conflict)) {
            return Outcomes.warned(
                    outcome,
                    Code.ROLLBACK,
                    List.of(
                            "the rules of " + NameList.of(partial)
                                    + " were left alone, since they go back only with a whole namespace; name no keys, or use confab schema set"));
        }
        return outcome;
    }

    /** By namespace, the revision that it goes back to, as far as this node sees. */
    private Map<String, Long> target() {
        ToLongFunction<String> revisionOf = past;
        if (revisionOf == null || (parts.isEmpty() && places.isEmpty())) {
            throw new IllegalStateException(
                    "a rollback must say what and to when: namespace(...) or keys(...), and to(...)");
        }
        Map<String, Long> revisions = new LinkedHashMap<>();
        parts.forEach((name, keys) -> {
            long revision = revisionOf.applyAsLong(name);
            revisions.put(name, revision);
            if (withRules && keys.isEmpty()) {
                revisions.put(SystemNamespaces.schema(name), revision);
            }
        });
        places.keySet().forEach(name -> revisions.computeIfAbsent(name, revisionOf::applyAsLong));
        return revisions;
    }

    private List<RollbackPart> readParts(Map<String, Long> target) {
        return node.history().at(target).values().stream().map(this::part).toList();
    }

    private RollbackPart part(PastView then) {
        Set<String> keys = parts.getOrDefault(then.name(), Set.of());
        boolean isOnlyPlaced = !parts.containsKey(then.name()) && places.containsKey(then.name());
        return new RollbackPart(
                        node.replica().state(),
                        then,
                        keys.isEmpty() && !isOnlyPlaced ? null : keys,
                        places.get(then.name()))
                .withSpellings();
    }
}
