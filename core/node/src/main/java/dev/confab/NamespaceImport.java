package dev.confab;

import dev.confab.format.ConfigFormatException;
import dev.confab.history.Comparison;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.node.Node;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.WholeList;
import dev.confab.internal.write.Outcomes;
import dev.confab.internal.write.Turn;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Condition;
import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Values that are written into a namespace together. What a merge removes and what the guard leaves alone depend on what is there, so this
 * node reads it first; if the namespace has changed before the write is decided, it tries again. Immutable.
 *
 * @param values in the order of their file; a sorted map if they have none
 */
record NamespaceImport(Node node, String namespace, ImportMode mode, Map<String, String> values) {

    /** After so many attempts an import that depends on nothing else is written whatever happens meanwhile, or a busy namespace would never take it. */
    static final int CONDITIONAL_LOOKS_MAX = 10;

    private static final Pattern QUOTING_PART = Pattern.compile("(?s), found.*");

    NamespaceImport {
        Objects.requireNonNull(mode, "mode");
        values = OrderWrites.keysOf(values).isEmpty() ? new TreeMap<>(values) : new LinkedHashMap<>(values);
    }

    /** Reads a file for that namespace; throws as {@link ConfigMap#importFile} does. */
    static Map<String, String> read(Node node, String namespace, Supplier<Map<String, String>> file) {
        try {
            return file.get();
        } catch (ConfigFormatException e) {
            throw node.writes().isSecret(namespace) ? withoutValues(e) : e;
        }
    }

    /** What a parser took for a tag or a key may be a secret that lacks its quotes. */
    private static ConfigFormatException withoutValues(ConfigFormatException e) {
        if (e.line() == 0 || e.reason().startsWith("expected at most")) {
            return e;
        }
        String reason = QUOTING_PART.matcher(e.reason()).replaceFirst("")
                + "; the text is hidden because the namespace is sealed. A value may need quotes";
        return new ConfigFormatException(e.source(), e.line(), e.column(), reason);
    }

    /** What it would change in that state. */
    Difference preview(State state, WriteContext context) {
        Encryption encryption = node.writes().encryption();
        State present = node.replica().state();
        GuardedFile file = guard(present, context);
        Set<String> before = new HashSet<>(state.namespace(namespace).keys());
        Map<String, String> written = new HashMap<>(file.values());
        before.removeAll(file.left());
        written.keySet().removeAll(file.left());
        Difference difference = Difference.between(
                before, written, mode, (key, value) -> encryption.isStored(state, namespace, key, value));
        Comparison rehearsed = dryRun(present, file, context).differences().get(namespace);
        return rehearsed == null ? difference : difference.withEffects(rehearsed.moves(), rehearsed.expiries());
    }

    DryRun dryRun(WriteContext context) {
        State state = node.replica().state();
        return dryRun(state, guard(state, context), context);
    }

    /** It has no condition: the write tries again after a conflict. */
    private DryRun dryRun(State state, GuardedFile file, WriteContext context) {
        DryRun dryRun = context.dryRun(
                new Command.Assign(List.of(), command(state, file, 1).assignments()));
        if (file.refusals().isEmpty()) {
            return dryRun.mapOutcome(outcome -> Outcomes.warned(outcome, file.warnings()));
        }
        List<Finding> refusals = new ArrayList<>(file.refusals());
        if (dryRun.failure().orElse(null) instanceof BreakingWriteException others) {
            refusals.addAll(others.findings());
        }
        return dryRun.refusedWith(new BreakingWriteException(refusals));
    }

    /** No values are no file: that is how all keys are removed. It neither respects a step nor ends one. */
    private boolean isRemoval() {
        return values.isEmpty();
    }

    private GuardedFile guard(State state, WriteContext context) {
        if (isRemoval()) {
            return GuardedFile.asItIs(values);
        }
        return new NodeGuard(node.history(), context.encryption(), context.force())
                .guard(state, namespace, mode, values);
    }

    private Command.Assign command(State state, GuardedFile file, int looks) {
        int counted = file.left().isEmpty() ? looks : 1; // what is left fits only this state
        Command.Assign ofValues = mode == ImportMode.REPLACE
                ? replace(state.namespace(namespace), file, counted)
                : merge(namespace, state.namespace(namespace), file.values(), counted);
        Assignment assignment = ofValues.assignments().get(0);
        boolean mayRace = mode == ImportMode.MERGE && ofValues.conditions().isEmpty();
        List<Condition> conditions = new ArrayList<>(ofValues.conditions());
        if (mode == ImportMode.MERGE
                && !conditions.isEmpty()
                && !OrderWrites.keysOf(values).isEmpty()) {
            conditions.add(new Condition.Unchanged(SystemNamespaces.order(namespace), state.revision()));
        }
        return new Command.Assign(
                conditions, file.assignments(state, mayRace ? WholeList.marked(assignment) : assignment));
    }

    /** The condition keeps it from undoing a step that this node has not heard of. */
    private Command.Assign replace(Namespace present, GuardedFile file, int looks) {
        boolean isConditional = looks <= CONDITIONAL_LOOKS_MAX;
        return new Command.Assign(
                isConditional ? List.of(new Condition.Unchanged(namespace, present.revision())) : List.of(),
                Command.Assign.of(namespace, mode, file.values()).assignments());
    }

    static Command.Assign merge(String namespace, Namespace present, Map<String, String> values, int looks) {
        Assignment merged = Assignment.merge(namespace, present, values);
        boolean isConditional =
                looks <= CONDITIONAL_LOOKS_MAX || merged.values().size() > values.size();
        return new Command.Assign(
                isConditional ? List.of(new Condition.Unchanged(namespace, present.revision())) : List.of(),
                List.of(merged));
    }

    /** Commits it only if the namespace has not changed after that revision. */
    CompletableFuture<Outcome> commitIf(long revision, WriteContext context) {
        Function<Turn, CompletableFuture<Outcome>> attempt = turn -> write(turn, context, (state, file) -> {
            // What is removed or left fits only this node's state, which may be older than the revision.
            long seen = Math.min(revision, state.namespace(namespace).revision());
            return new Command.Assign(
                    List.of(
                            new Condition.Unchanged(namespace, seen),
                            new Condition.Unchanged(SystemNamespaces.order(namespace), revision)),
                    command(state, file, 1).assignments());
        });
        boolean isExact = node.replica().state().revision() >= revision;
        return context.commitInTurn(
                asOfNow(),
                turn -> isExact ? attempt.apply(turn) : turn.sync().thenCompose(done -> attempt.apply(turn)));
    }

    CompletableFuture<Outcome> write(WriteContext context) {
        return context.writeInTurn(
                asOfNow(),
                turn -> turn.repeat(
                        "namespace " + namespace,
                        looks -> write(turn, context, (state, file) -> command(state, file, looks)),
                        conflict -> true));
    }

    private Command asOfNow() {
        return command(node.replica().state(), GuardedFile.asItIs(values), 1);
    }

    /** One attempt. A refusal needs a current copy, since the step may have ended. */
    private CompletableFuture<Outcome> write(
            Turn turn, WriteContext context, BiFunction<State, GuardedFile, Command> command) {
        State seen = node.replica().state();
        if (isRemoval() || !NodeGuard.mayChange(seen, namespace)) {
            return turn.write(command.apply(seen, GuardedFile.asItIs(values)));
        }
        return turn.sync().thenCompose(synced -> {
            State state = node.replica().state();
            return turn.readPast(() -> requireAccepted(state, context))
                    .thenComposeAsync(
                            file -> turn.write(command.apply(state, file))
                                    .thenApply(outcome -> Outcomes.warned(outcome, file.warnings())),
                            context.steps());
        });
    }

    /** Throws what the dry run reports, so that the refusal names all codes that have to be forced. */
    private GuardedFile requireAccepted(State state, WriteContext context) {
        GuardedFile file = guard(state, context);
        if (!file.refusals().isEmpty()) {
            throw dryRun(state, file, context).failure().orElseThrow();
        }
        return file;
    }
}
