package dev.confab.internal.checks;

import dev.confab.internal.checks.FutureFaults.Fault;
import dev.confab.internal.findings.Code;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.state.FutureStates;
import dev.confab.internal.state.FutureStates.Event;
import dev.confab.internal.state.NeutralPuts;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.PendingValues;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.quota.Capacity;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.Condition;
import dev.confab.rollout.RolloutPhase;
import dev.confab.schema.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules that will be broken, and the scheduled changes that will be dropped, if nobody writes after a command. It refuses what is
 * new and needs no promotion. Faults that existed before the command are reported only for imports, plans and rollbacks.
 */
final class PendingCheck implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        if (!(command instanceof Command.Update update)) {
            return affected(state, command).stream().anyMatch(name -> mayBreakPending(state, command, name))
                    ? Reach.REFUSES
                    : Reach.WARNS;
        }
        long bytes = addedBytesMax(update);
        Reach reach = Reach.NONE;
        for (Operation operation : update.operations()) {
            String namespace = operation.namespace();
            if (affectsOtherKeys(state, operation)
                    || Capacity.isNearlyFull(
                            state, namespace, update.operations().size(), bytes)) {
                reach = reach.or(Reach.refusesIf(SystemNamespaces.isReserved(namespace)
                        || hasPending(state, namespace)
                        || Edits.hasTemporaryValue(update)));
            } else if (Edits.isTemporary(operation) && hasRule(state, operation)) {
                reach = reach.or(Reach.WARNS);
            }
        }
        return reach == Reach.REFUSES && isNeutral(state, update, Operation::newValue) ? Reach.NONE : reach;
    }

    /** Whether nothing that is pending can end differently if the keys of that update get those values. */
    private static boolean isNeutral(State state, Command.Update update, Function<Operation, @Nullable String> values) {
        long bytes = addedBytesMax(update);
        return !Edits.hasTemporaryValue(update)
                && update.operations().stream()
                        .allMatch(each ->
                                NeutralPuts.isNeutral(state, each.namespace(), each.key(), values.apply(each), bytes));
    }

    /** In both directions, since the two states may also differ by writes that raced with this one. */
    private static boolean isNeutral(Trial trial, Command.Update update) {
        return isNeutral(trial.before(), update, each -> valueIn(trial.after(), each))
                && isNeutral(trial.after(), update, each -> valueIn(trial.before(), each));
    }

    private static @Nullable String valueIn(State state, Operation operation) {
        return state.namespace(operation.namespace()).value(operation.key());
    }

    /** An import may take the room of a pending change, also in a namespace without rules. */
    private static boolean mayBreakPending(State state, Command command, String namespace) {
        if (command instanceof Command.Assign) {
            return hasPending(state, namespace);
        }
        return (command instanceof Command.Schedule || hasPending(state, namespace))
                && (hasLimits(state, namespace) || Edits.touches(command, SystemNamespaces.schema(namespace)::equals));
    }

    /** A character has at most three bytes. */
    private static long addedBytesMax(Command.Update update) {
        long chars = 0;
        for (Operation operation : update.operations()) {
            if (operation instanceof Operation.Put put) {
                chars += put.key().length() + put.value().length();
            }
        }
        return 3 * chars;
    }

    static boolean hasPending(State state, String namespace) {
        return state.namespace(SystemNamespaces.expiry(namespace)).size() > 0
                || ScheduledKeys.isAnyIn(state, namespace)
                || state.namespace(SystemNamespaces.candidates(namespace)).size() > 0;
    }

    private static boolean hasLimits(State state, String namespace) {
        return !state.schemaOf(namespace).isEmpty() || Capacity.isNearlyFull(state, namespace);
    }

    /** Whether it can break what is pending for other keys. After the removal of one spelling, another may be required. */
    private static boolean affectsOtherKeys(State state, Operation operation) {
        String namespace = operation.namespace();
        if (SystemNamespaces.isReserved(namespace)) {
            return SystemNamespaces.isPending(namespace) || SystemNamespaces.ruledBy(namespace) != null;
        }
        return state.schemaOf(namespace).compares(operation.key())
                || (operation instanceof Operation.Remove && hasRule(state, operation))
                || Capacity.isNearlyFull(state, namespace);
    }

    private static boolean hasRule(State state, Operation operation) {
        Schema schema = state.schemaOf(operation.namespace());
        return !schema.isEmpty()
                && !schema.rulesFor(operation.key(), Spellings.ALL).isEmpty();
    }

    @Override
    public List<Found> find(Trial trial) {
        Command command = trial.command();
        Set<String> affected = affected(trial.before(), command);
        if (!needsTrial(trial, affected)) {
            return List.of();
        }
        FutureStates future = new FutureStates(trial.after(), affected, trial.mayRead());
        FutureFaults finder = new FutureFaults(trial.rules(), trial.before());
        Set<Fault> faults = finder.of(future);
        Set<Fault> earlier =
                faults.isEmpty() ? Set.of() : finder.of(new FutureStates(trial.before(), affected, trial.mayRead()));
        Set<List<Object>> known = earlier.stream().map(Fault::identity).collect(Collectors.toSet());
        List<Found> found = new ArrayList<>(
                Found.warnings(Code.PENDING_CHANGE, Stream.concat(ofPromotion(trial), ofOverdueSchedule(trial))));
        // ListCheck has the lists whose keys the command names.
        boolean namesKeys = !Edits.touches(
                command, name -> SystemNamespaces.ruledBy(name) != null || name.equals(SystemNamespaces.SCHEDULED));
        faults.stream()
                .filter(fault -> command instanceof Command.Assign || !earlier.contains(fault))
                .filter(fault -> !(namesKeys && isOfList(fault)))
                .forEach(fault -> found.add(Found.of(
                        Code.PENDING_CHANGE,
                        fault.warning(),
                        !known.contains(fault.identity()) && isOwn(trial, fault))));
        if (future.isCutShort()) {
            found.add(
                    Found.warning(
                            Code.NOT_CHECKED,
                            "only the next " + FutureStates.PENDING_MAX
                                    + " pending changes were tried against the rules, so later ones may break them; see confab pending"));
        }
        return found;
    }

    /** Whether the write certainly causes it. A temporary value may hide one that breaks its rule already. */
    private static boolean isOwn(Trial trial, Fault fault) {
        Violation violation = fault.violation();
        if (fault.event() != Event.EXPIRY || violation == null) {
            return fault.event() != Event.PROMOTION;
        }
        return trial.rules().violations(trial.before(), violation.namespace(), violation.key()).stream()
                .noneMatch(old -> RuleTrial.isSame(old, violation));
    }

    /** A plan has conditions on all its namespaces, also on those that it leaves as they are. */
    private static Set<String> affected(State before, Command command) {
        Set<String> affected = new TreeSet<>();
        Edits.concerned(command, before).map(SystemNamespaces::subject).forEach(affected::add);
        if (command instanceof Command.Assign assign) {
            assign.conditions().stream().map(Condition::namespace).forEach(affected::add);
        }
        Edits.operations(command).stream()
                .filter(operation -> operation.namespace().equals(SystemNamespaces.SCHEDULED))
                .flatMap(cancellation -> ScheduleIndex.scheduled(before, cancellation.key()).stream())
                .forEach(cancelled -> affected.addAll(cancelled.namespaces()));
        return affected;
    }

    /** The trial takes milliseconds if much is pending, so it is left out for a program that renews temporary values all the time, and for {@link NeutralPuts}. */
    private static boolean needsTrial(Trial trial, Set<String> affected) {
        State after = trial.after();
        if (trial.command() instanceof Command.Update update) {
            return update.operations().stream()
                            .anyMatch(operation -> affectsOtherKeys(after, operation)
                                    || (Edits.isTemporary(operation)
                                            && hidesBrokenRule(trial.rules(), after, operation)))
                    && !isNeutral(trial, update);
        }
        return affected.stream().anyMatch(name -> hasLimits(after, name));
    }

    private static boolean hidesBrokenRule(RuleTrial trial, State after, Operation temporary) {
        String namespace = temporary.namespace();
        return hasRule(after, temporary)
                && !trial.violations(
                                PendingValues.withValueBeneath(after, namespace, temporary.key()),
                                namespace,
                                temporary.key())
                        .isEmpty();
    }

    private static boolean isOfList(Fault fault) {
        Violation violation = fault.violation();
        return violation != null && violation.rule().endsWith(Schema.WHOLE_LIST);
    }

    /** A schedule that was due at once may be dropped before its writer gets the answer. */
    private static Stream<String> ofOverdueSchedule(Trial trial) {
        State after = trial.after();
        if (!(trial.command() instanceof Command.Schedule schedule)
                || schedule.due().isAfter(after.time())
                || Edits.namespaces(schedule)
                        .limit(1)
                        .flatMap(namespace -> ScheduledKeys.in(after, namespace))
                        .anyMatch(edit ->
                                edit.schedule().revision() == trial.outcome().revision())) {
            return Stream.empty();
        }
        Command now = new Command.Update(List.of(), schedule.operations(), false);
        State tried = DryRunEvaluation.of(after, Cause.TRIAL, now).after();
        if (tried == null) {
            return Stream.empty();
        }
        return schedule.operations().stream()
                .filter(operation -> trial.mayRead().test(operation.namespace()))
                .flatMap(operation -> trial.rules().violations(tried, operation.namespace(), operation.key()).stream())
                .map(violation -> "this scheduled change was due at once, and " + violation.key() + " in "
                        + violation.namespace() + " breaks " + RuleTrial.ruleOf(violation, after)
                        + "; the history shows whether it was dropped");
    }

    /** The voters cannot check a sealed promotion. */
    private static Stream<String> ofPromotion(Trial trial) {
        State after = trial.after();
        if (!(trial.command() instanceof Command.ControlRollout control)) {
            return Stream.empty();
        }
        return Rollouts.find(after, control.id()).stream()
                .filter(rollout -> rollout.progress().phase() == RolloutPhase.PROMOTED)
                .map(RolloutRecord::namespaces)
                .flatMap(List::stream)
                .filter(trial.mayRead())
                .flatMap(namespace -> violationsOfCandidates(trial, namespace))
                .map(violation -> violation.key() + " in " + violation.namespace() + " now breaks "
                        + RuleTrial.ruleOf(violation, after) + "; write a value that fits, or roll back");
    }

    private static Stream<Violation> violationsOfCandidates(Trial trial, String namespace) {
        return Rollouts.candidates(trial.before(), namespace).keySet().stream()
                .flatMap(key -> trial.rules().violations(trial.after(), namespace, key).stream());
    }
}
