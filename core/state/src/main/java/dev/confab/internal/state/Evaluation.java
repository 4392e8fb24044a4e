package dev.confab.internal.state;

import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.codec.Canonical;
import dev.confab.internal.state.quota.QuotaCheck;
import dev.confab.internal.state.rollout.RolloutCommands;
import dev.confab.internal.state.rollout.RolloutConflicts;
import dev.confab.internal.state.rollout.RolloutNotes;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.state.seal.NewValues;
import dev.confab.internal.state.seal.SealChange;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import dev.confab.model.RequestId;
import dev.confab.schema.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One request, decided against one state. Pure; used once. */
final class Evaluation {

    private final State before;
    private final Request request;
    private final Instant time;
    private final LimitChecks limits;
    private Cause cause;
    private State after;
    private boolean isByAdministrator;
    private @Nullable Instant quotaTime;
    private Collection<Operation> carriedOut = List.of();
    private @Nullable Commit attempt;
    private @Nullable State attempted;
    private @Nullable List<ScheduleIndex.Line> knownDue;
    private @Nullable Decision reasonToDrop;

    /** Records {@code cause} in the commit; the limits are for the request's own. */
    Evaluation(State before, Request request, Cause cause, Instant time) {
        this.before = before;
        this.request = request;
        this.time = time;
        this.quotaTime = time;
        this.limits = new LimitChecks(before);
        this.cause = cause;
        this.after = before;
        var unused = before.census(); // so that the next state inherits it
    }

    /** Returns the next tick at that time, decided. */
    static Evaluation ofTick(State state, Instant time) {
        Evaluation evaluation = undecidedTick(state, new Cause("tick", "tick", ""), time);
        var unused = evaluation.applied();
        return evaluation;
    }

    /** Returns a tick that is not decided yet, for a caller that knows what {@link ScheduleIndex#firstDue} would find. */
    static Evaluation ofDue(State state, List<ScheduleIndex.Line> due, Cause cause, Instant time) {
        Evaluation evaluation = undecidedTick(state, cause, time);
        evaluation.knownDue = due;
        return evaluation;
    }

    private static Evaluation undecidedTick(State state, Cause cause, Instant time) {
        Request tick =
                new Request(new RequestId(0, 0), state.head().epoch(), state.revision(), cause, new Command.Tick());
        return new Evaluation(state, tick, cause, time);
    }

    /** Lets an administrator of the cluster change permissions whatever is full. */
    Evaluation sentBy(@Nullable Caller caller) {
        isByAdministrator = caller != null
                && before.settings().version() >= Rules.TENANTS
                && Grants.changesPermissions(request.command())
                && Grants.of(before).allows(caller, Grant.EVERYTHING, Right.ADMIN);
        return this;
    }

    /** For a dry run: checks daily bytes as of {@code now}, or not at all for null. */
    Evaluation withQuotasAt(@Nullable Instant now) {
        quotaTime = now;
        return this;
    }

    /** The state once the request is decided: the one before, unless it led to a commit. */
    State after() {
        return after;
    }

    /** What it would be if values had not to keep rules; null where it does not come that far. */
    @Nullable
    Commit attempt() {
        return attempt;
    }

    /** Where that would lead. */
    @Nullable
    State attempted() {
        return attempted;
    }

    /** Why a tick has dropped a scheduled change; null if it has not. */
    @Nullable
    Decision reasonToDrop() {
        return reasonToDrop;
    }

    Applied applied() {
        Decision refused = limits.causeTooLong(request.cause());
        if (refused == null) {
            refused = sealsForbid(Command.Checked.unwrapped(request.command()));
        }
        if (refused != null) {
            return Applied.of(refused);
        }
        Command asked = Command.Checked.unwrapped(request.command());
        Command command = knowsLists() ? WholeList.completed(before, asked) : asked;
        Applied applied = decided(command);
        if (applied.isCarriedOut() && Rollouts.isAnyOpen(after)) {
            applied = withAborts(applied, command);
        }
        boolean mayAdopt = command instanceof Command.Assign || command instanceof Command.ControlRollout;
        List<Change> notes = mayAdopt ? RolloutNotes.ofAdopted(before, applied.changes()) : List.of();
        return withinQuotas(notes.isEmpty() ? applied : extended(applied, notes), command);
    }

    private boolean knowsLists() {
        return before.settings().version() >= Rules.LISTS;
    }

    /** What always passes is counted all the same. */
    private Applied withinQuotas(Applied applied, Command command) {
        QuotaCheck check = quotaCheck(applied);
        if (check == null) {
            return applied;
        }
        Decision refused = isByAdministrator ? null : check.refusal(quotaTime != null);
        if (refused != null && QuotaCheck.alwaysPasses(command, attempt)) {
            refused = null;
            if (command instanceof Command.Update
                    || command instanceof Command.Assign) { // or reasons could fill the history
                cause = new Cause(cause.author(), cause.node(), NameRules.abbreviated(cause.reason()));
            }
        }
        List<Change> records = check.records();
        return refused != null || records.isEmpty() ? unless(refused, applied) : extended(applied, records);
    }

    private @Nullable QuotaCheck quotaCheck(Applied applied) {
        Commit commit = applied.commit();
        return commit == null || before.census().quotas().isEmpty()
                ? null
                : new QuotaCheck(before, commit, after, Objects.requireNonNullElse(quotaTime, time));
    }

    /**
     * Plaintext is refused before conditions are checked: a retry would encrypt it, and nobody would learn that it has been in the log. A
     * value for another key may only have lost a race with a rotation, and then its node encrypts it again.
     */
    private @Nullable Decision sealsForbid(Command command) {
        Violation obstacle = before.settings().version() < Rules.SEALING
                ? null
                : SealChange.obstacle(before, command).orElse(null);
        if (obstacle != null) {
            return new Decision.Invalid(before.revision(), List.of(obstacle), 1);
        } else if (before.seals().isEmpty()) {
            return null;
        }
        NewValues values = NewValues.of(before, command);
        if (!values.plaintext().isEmpty()) {
            return Decision.Invalid.of(before.revision(), values.plaintext());
        } else if (values.forOtherKeys().isEmpty()) {
            return null;
        }
        return looksHold(before, request.command())
                ? Decision.Invalid.of(before.revision(), values.forOtherKeys())
                : new Decision.Unchecked(before.revision());
    }

    /** Whether all that the command's node has seen is still so. */
    static boolean looksHold(State before, Command command) {
        return !(command instanceof Command.Checked checked)
                || checked.looks().stream().allMatch(look -> holds(look, actual(before, look)));
    }

    private Applied decided(Command command) {
        ClusterSettings settings = before.settings();
        return switch (command.kind()) {
            case FOUND -> found((Command.Found) command);
            case UPDATE -> update((Command.Update) command);
            case ASSIGN -> assign((Command.Assign) command);
            case SCHEDULE -> schedule((Command.Schedule) command);
            case TICK -> tick();
            case COMPACT -> compact((Command.Compact) command);
            case UPGRADE_RULES ->
                changed(settings.withVersion(Math.max(settings.version(), ((Command.UpgradeRules) command).version())));
            case CHANGE_LIMITS ->
                changed(settings.with(settings.limits().with(((Command.ChangeLimits) command).changed())));
            case START_ROLLOUT -> startRollout((Command.StartRollout) command);
            case CONTROL_ROLLOUT ->
                applyToRollout(new RolloutCommands(before, cause).control((Command.ControlRollout) command));
            case ADMIT_NODES -> applyToRollout(new RolloutCommands(before, cause).admit((Command.AdmitNodes) command));
            case RECOVER, SYNC, CHECKED -> throw new IllegalStateException("no rule for " + command);
        };
    }

    /** The candidates must pass all that a write of them would have to pass now. */
    private Applied startRollout(Command.StartRollout start) {
        Decision refused = limits.operationsTooLarge(start.operations());
        if (refused != null) {
            return Applied.of(refused);
        }
        Collection<Operation> operations = lastOf(start.operations());
        RolloutCommands.Result result = new RolloutCommands(before, cause).start(start, operations, time);
        if (!(result instanceof RolloutCommands.Result.Accepted accepted)) {
            return applyToRollout(result);
        }
        Applied trial = bounded(changesOf(operations), List.of());
        if (!trial.isCarriedOut()) {
            return trial;
        }
        Applied started = committed(before.head().epoch(), accepted.entries(), null);
        return unless(limits.storeTooLarge(after, List.of()), started);
    }

    /** Only the values of a promotion can be refused: no limit may keep a rollout from ending. */
    private Applied applyToRollout(RolloutCommands.Result result) {
        if (result instanceof RolloutCommands.Result.Accepted accepted) {
            cause = accepted.cause();
            Applied values = bounded(accepted.values(), List.of());
            return values.isCarriedOut() ? extended(values, accepted.entries()) : values;
        }
        return result instanceof RolloutCommands.Result.Denied denied
                ? Applied.of(new Decision.Denied(before.revision(), denied.message()))
                : Applied.of(new Outcome.Unchanged(before.revision()));
    }

    /** Aborts the rollouts that conflict with a write in the same commit, which it makes if the write itself changes nothing. */
    private Applied withAborts(Applied write, Command command) {
        RolloutConflicts conflicts = new RolloutConflicts(before, after, cause.author());
        if (command instanceof Command.Assign assign) {
            conflicts.onAssigned(assign.assignments());
        }
        carriedOut.forEach(operation -> conflicts.onNamed(operation.namespace(), operation.key()));
        conflicts.onChanged(write.changes());
        List<Change> aborts = conflicts.aborts();
        return aborts.isEmpty() ? write : extended(write, aborts);
    }

    private Applied extended(Applied applied, List<Change> more) {
        return committed(
                before.head().epoch(),
                Stream.concat(applied.changes().stream(), more.stream()).toList(),
                null);
    }

    private Applied found(Command.Found found) {
        if (before.settings().isFounded()) {
            return Applied.of(new Outcome.Unchanged(before.revision()));
        }
        ClusterSettings settings = new ClusterSettings(found.clusterId(), found.rules(), found.limits());
        return committed(found.epoch(), List.of(), settings);
    }

    private Applied changed(ClusterSettings settings) {
        if (settings.equals(before.settings())) {
            return Applied.of(new Outcome.Unchanged(before.revision()));
        }
        boolean beginsGrants = before.settings().version() < Rules.GRANTS && settings.version() >= Rules.GRANTS;
        List<Change> planted = new ArrayList<>(beginsGrants ? PlantedRecords.removals(before) : List.of());
        if (before.settings().version() < Rules.TENANTS && settings.version() >= Rules.TENANTS) {
            planted.addAll(PlantedRecords.removalsForTenants(before));
        }
        if (before.settings().version() < Rules.ORDER && settings.version() >= Rules.ORDER) {
            planted.addAll(PlantedRecords.removalsForOrder(before));
        }
        return committed(before.head().epoch(), planted, settings);
    }

    private Applied update(Command.Update update) {
        Decision refused = conditionsFail(update.conditions());
        if (refused == null) {
            refused = limits.transactionTooLarge(update.operations());
        }
        if (refused != null) {
            return Applied.of(refused);
        }
        List<Operation> asked = Grants.of(before).withExactReadsRevoked(update.operations());
        Collection<Operation> operations = lastOf(knowsLists() ? Expiries.cancelledTogether(before, asked) : asked);
        carriedOut = operations;
        List<Change> changes = changesOf(operations);
        List<Change> entries = Expiries.begun(before, operations, cause, time);
        boolean isUnchanged =
                changes.isEmpty() || update.onlyIfChanged() && changes.stream().noneMatch(this::differs);
        return isUnchanged && entries.isEmpty()
                ? Applied.of(new Outcome.Unchanged(before.revision()))
                : bounded(changes, entries);
    }

    private @Nullable Decision conditionsFail(List<Condition> conditions) {
        Decision tooMuchAsked = limits.conditionsTooLarge(conditions);
        if (tooMuchAsked != null) {
            return tooMuchAsked;
        }
        for (Condition condition : conditions) {
            long actual = actual(before, condition);
            if (!holds(condition, actual)) {
                return new Decision.Decided(new Outcome.Conflict(before.revision(), condition, actual));
            }
        }
        return null;
    }

    private static boolean holds(Condition condition, long actual) {
        return condition instanceof Condition.Version version
                ? actual == version.version()
                : actual <= ((Condition.Unchanged) condition).revision();
    }

    private static long actual(State before, Condition condition) {
        Namespace namespace = before.namespace(condition.namespace());
        return condition instanceof Condition.Version version
                ? namespace.versionOf(version.key())
                : namespace.revision();
    }

    /** The last operation on a key counts. */
    private static Collection<Operation> lastOf(List<Operation> operations) {
        if (operations.size() == 1) {
            return operations;
        }
        Map<Target, Operation> last = new LinkedHashMap<>();
        operations.forEach(each -> last.put(new Target(each.namespace(), each.key()), each));
        return last.values();
    }

    /** A removal of what does not exist is no change. */
    private List<Change> changesOf(Collection<Operation> operations) {
        List<Change> changes = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            Namespace namespace = before.namespace(operation.namespace());
            String value = operation.newValue();
            if (value != null || namespace.value(operation.key()) != null) {
                changes.add(before.change(operation.namespace(), operation.key(), value));
            }
        }
        return changes;
    }

    private Applied assign(Command.Assign assign) {
        Decision refused = conditionsFail(assign.conditions());
        if (refused == null) {
            refused = limits.assignmentsTooMany(assign.assignments());
        }
        if (refused != null) {
            return Applied.of(refused);
        }
        List<Change> changes = new ArrayList<>();
        assign.assignments().forEach(assignment -> addChanges(assignment, changes));
        if (knowsLists()) {
            boolean isOfFiles =
                    assign.assignments().stream().noneMatch(each -> SystemNamespaces.isNote(each.namespace()));
            assign.assignments().forEach(each -> changes.addAll(Expiries.endedRemovals(before, each, isOfFiles)));
        }
        boolean isNothing = changes.stream().allMatch(change -> SystemNamespaces.isNote(change.namespace()));
        return isNothing ? Applied.of(new Outcome.Unchanged(before.revision())) : bounded(changes, List.of());
    }

    /**
     * A key that already has its value keeps its version: an assignment says what is, not what is to be touched. But where that value
     * is temporary it is put again, to stay: it was said to be the value, and not for how long.
     */
    private void addChanges(Assignment assignment, List<Change> changes) {
        Namespace namespace = before.namespace(assignment.namespace());
        Namespace temporary = before.namespace(SystemNamespaces.expiry(assignment.namespace()));
        assignment.values().forEach((key, value) -> {
            boolean isTold =
                    SystemNamespaces.isNote(assignment.namespace()) || value != null && temporary.value(key) != null;
            if (isTold || !Objects.equals(value, namespace.value(key))) {
                changes.add(before.change(assignment.namespace(), key, value));
            }
        });
        if (assignment.mode() == ImportMode.REPLACE) {
            TreeSet<String> gone = new TreeSet<>(namespace.values().sortedKeys());
            gone.removeAll(assignment.values().keySet());
            gone.forEach(key -> changes.add(before.change(assignment.namespace(), key, null)));
        }
    }

    /** What can never be carried out is refused now; the rest of the limits count when its time has come. */
    private Applied schedule(Command.Schedule schedule) {
        Decision refused = conditionsFail(schedule.conditions());
        if (refused == null) {
            refused = limits.scheduleTooLarge(schedule, time);
        }
        if (refused == null) {
            refused = QuotaCheck.refuseScheduledCancellation(before, schedule);
        }
        if (refused != null) {
            return Applied.of(refused);
        }
        if (schedule.operations().isEmpty()) {
            return Applied.of(new Outcome.Unchanged(before.revision()));
        }
        String text = PendingText.scheduled(schedule.due(), cause, schedule.operations());

        return bounded(List.of(), List.of(before.change(SystemNamespaces.SCHEDULED, scheduledId(), text)));
    }

    /** Revisions are given once in an epoch; after a recovery one may be given again. */
    private String scheduledId() {
        String revision = Long.toString(before.revision() + 1);
        return "0".repeat(19 - revision.length()) + revision + "-"
                + before.head().epoch().counter();
    }

    private Applied tick() {
        List<ScheduleIndex.Line> due = knownDue != null ? knownDue : ScheduleIndex.firstDue(before, time);
        if (due.isEmpty()) {
            return Applied.of(new Outcome.Unchanged(before.revision()));
        }
        Pending first = due.get(0).read();
        if (first instanceof Pending.Scheduled scheduled) {
            return carryOut(scheduled, due.get(0));
        }
        cause = SystemCause.cause(first, SystemCause.EXPIRED, cause);
        return fallBack(due);
    }

    /** No limit and no rule stands against it: what comes back was there before, and it must not stay away for ever. */
    private Applied fallBack(List<ScheduleIndex.Line> due) {
        return committed(before.head().epoch(), Expiries.fallBack(before, due), null);
    }

    /** What cannot be carried out any more is dropped, and says why: it would be tried again for ever. */
    private Applied carryOut(Pending.Scheduled scheduled, ScheduleIndex.Line line) {
        Change done = Expiries.done(before, line);
        List<Operation> stored = PendingText.operations(line.value().value());
        List<Operation> operations = knowsLists() ? WholeList.completed(before, stored) : stored;
        Applied applied = asScheduled(scheduled, operations, done);
        if (applied.commit() != null) {
            carriedOut = operations;
            return applied;
        }
        reasonToDrop = applied.decision();
        cause = SystemCause.dropped(scheduled, applied.decision(), request.cause());
        return committed(before.head().epoch(), List.of(done), null);
    }

    /** As any other change, whatever it was that held when it was scheduled: without a commit where it is refused. */
    private Applied asScheduled(Pending.Scheduled scheduled, List<Operation> asked, Change done) {
        Decision refused = limits.transactionTooLarge(asked);
        if (refused != null) {
            return Applied.of(refused);
        }
        Collection<Operation> operations = lastOf(asked);
        Cause author = new Cause(scheduled.author(), scheduled.node(), scheduled.reason());
        List<Change> entries = new ArrayList<>(Expiries.begun(before, operations, author, time));
        entries.add(done);
        cause = SystemCause.cause(scheduled, SystemCause.SCHEDULED, request.cause());
        Applied applied = bounded(changesOf(operations), entries);
        if (knowsLists() && applied.isCarriedOut()) {
            applied = unless(ListChecks.refuseOutdated(before, after, scheduled, operations), applied);
        }
        QuotaCheck check = quotaCheck(applied);
        return check == null || QuotaCheck.onlyRemoves(applied.commit())
                ? applied
                : unless(check.refusal(true), applied);
    }

    /** No limit stands against it: the pressure of what was must never be what refuses a write. It is bounded by itself. */
    private Applied compact(Command.Compact compact) {
        List<Change> moved = CompactionRevisions.moved(before, compact);
        return moved.isEmpty()
                ? Applied.of(new Outcome.Unchanged(before.revision()))
                : committed(before.head().epoch(), moved, null);
    }

    /** @param entries of the schedule: not what was asked for, but what is to be remembered of it */
    private Applied bounded(List<Change> asked, List<Change> entries) {
        for (Change change : asked) {
            Decision refused = limits.changeTooLarge(change);
            if (refused != null) {
                return Applied.of(refused);
            }
        }
        List<Change> changes = Expiries.withEnded(before, asked, entries);
        Applied applied = committed(before.head().epoch(), changes, null);
        Decision refused = isByAdministrator ? null : limits.storeTooLarge(after, changes);
        if (refused == null && !entries.isEmpty()) {
            refused = limits.checkGrowth(
                    Limit.PENDING, ScheduleIndex.size(before), ScheduleIndex.size(after), "the store");
        }
        if (refused == null) {
            attempt = applied.commit();
            attempted = after;
            refused = new SchemaChecks(before, after, changes, request.command()).refusal();
        }
        return unless(refused, applied);
    }

    /** Takes the commit back if there is a refusal. */
    private Applied unless(@Nullable Decision refused, Applied applied) {
        if (refused == null) {
            return applied;
        }
        after = before;
        return Applied.of(refused);
    }

    private Applied committed(Epoch epoch, List<Change> changes, @Nullable ClusterSettings settings) {
        Commit commit = Canonical.commit(before, epoch, time, cause, changes, settings);
        after = before.applyVerified(commit);
        return new Applied(new Decision.Decided(new Outcome.Committed(commit.revision(), true)), commit);
    }

    private boolean differs(Change change) {
        String present = before.namespace(change.namespace()).value(change.key());
        return present == null || !present.equals(change.newValue());
    }

    private record Target(String namespace, String key) {}
}
