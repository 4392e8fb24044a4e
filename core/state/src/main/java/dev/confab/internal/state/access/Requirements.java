package dev.confab.internal.state.access;

import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.CommandKind;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.quota.Quotas;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a command requires of a caller other than the leader: the one place that has a rule for each command. Pure. */
public final class Requirements {

    /** How a source's record names the namespace of a file, at the end of its entry. */
    public static final String FILE_NAMESPACE = " namespace=";

    private final State state;
    private final Caller caller;

    /** One thing that a command requires. */
    sealed interface Requirement {}

    /** That right in the namespace, while grants are enforced. */
    record InNamespace(String namespace, Right right) implements Requirement {}

    /** That right in one of the namespaces, while grants are enforced. */
    record InAny(List<String> namespaces, Right right) implements Requirement {}

    /** {@link Right#ADMIN} in the namespace, in every mode. */
    record Admin(String namespace) implements Requirement {}

    /** Only the leader may change that reserved namespace in this way. */
    record Leader(String namespace) implements Requirement {}

    Requirements(State state, Caller caller) {
        this.state = state;
        this.caller = caller;
    }

    /** Conditions require nothing, because every member can read. */
    List<Requirement> of(Command command) {
        return switch (command.kind()) {
            case SYNC -> List.of();
            case UPDATE -> of(((Command.Update) command).operations(), command);
            case SCHEDULE -> of(((Command.Schedule) command).operations(), command);
            case START_ROLLOUT -> of(((Command.StartRollout) command).operations(), command);
            case ASSIGN -> ofAssign((Command.Assign) command);
            case CHECKED -> of(((Command.Checked) command).command());
            case CONTROL_ROLLOUT -> ofControl((Command.ControlRollout) command);
            case CHANGE_LIMITS -> List.of(new InNamespace(Grant.EVERYTHING, Right.ADMIN));
            case FOUND, RECOVER, UPGRADE_RULES, TICK, COMPACT, ADMIT_NODES ->
                List.of(new Leader(SystemNamespaces.ALL_NAMESPACES));
        };
    }

    private List<Requirement> of(List<Operation> operations, Command command) {
        List<Requirement> all = new ArrayList<>(operations.size());
        Set<String> cancelled = new LinkedHashSet<>();
        for (Operation operation : operations) {
            String namespace = operation.namespace();
            if (!SystemNamespaces.isReserved(namespace)) {
                all.add(new InNamespace(namespace, Right.WRITE));
                continue;
            }
            ReservedNamespace reserved = openTo(namespace, command.kind());
            if (reserved == null || (SystemNamespaces.isPending(namespace) && operation instanceof Operation.Put)) {
                return List.of(new Leader(namespace));
            }
            String subject = SystemNamespaces.subject(namespace);
            switch (reserved) {
                case LABELS, EXPIRY, ORDER -> all.add(new InNamespace(subject, Right.WRITE));
                case SCHEMAS -> all.add(new InNamespace(subject, Right.SCHEMA));
                case SCHEDULED -> cancelled.add(operation.key());
                case GRANTS, EXACT_READS -> all.add(new Admin(subject));
                case QUOTAS -> all.add(new Admin(Quotas.above(subject)));
                case SEALS -> all.add(ofSeal(subject));
                case ACCESS_MODE -> all.add(new Admin(Grant.EVERYTHING));
                default -> all.add(new Leader(namespace));
            }
        }
        if (!cancelled.isEmpty()) {
            all.addAll(ofCancelled(cancelled, command));
        }
        return all;
    }

    /** Whoever changes the key can read all later secrets, so that is as strict as a grant, if callers can be told apart at all. */
    private Requirement ofSeal(String prefix) {
        return caller.role() == Caller.Role.INSECURE ? new InNamespace(prefix, Right.ADMIN) : new Admin(prefix);
    }

    /**
     * The ids of later schedules can be guessed. So a cancellation that is scheduled itself must name one that exists, or have the
     * condition that the API adds, which then fails.
     */
    private List<Requirement> ofCancelled(Set<String> ids, Command command) {
        Set<String> namespaces = new LinkedHashSet<>();
        Set<String> unknown = new HashSet<>();
        for (String id : ids) {
            ScheduleIndex.scheduled(state, id)
                    .ifPresentOrElse(scheduled -> namespaces.addAll(scheduled.namespaces()), () -> unknown.add(id));
        }
        if (command instanceof Command.Schedule schedule) {
            for (Condition condition : schedule.conditions()) {
                if (condition instanceof Condition.Version version
                        && version.namespace().equals(SystemNamespaces.SCHEDULED)
                        && version.version() != Condition.ABSENT) {
                    unknown.remove(version.key());
                }
            }
            if (!unknown.isEmpty()) {
                namespaces.add(Grant.EVERYTHING);
            }
        }
        return writing(namespaces);
    }

    private List<Requirement> ofAssign(Command.Assign assign) {
        List<Requirement> all = new ArrayList<>();
        int sources = 0;
        for (Assignment assignment : assign.assignments()) {
            String namespace = assignment.namespace();
            ReservedNamespace reserved = openTo(namespace, CommandKind.ASSIGN);
            if (!SystemNamespaces.isReserved(namespace)) {
                all.add(new InNamespace(namespace, Right.WRITE));
            } else if (reserved == ReservedNamespace.SCHEMAS) {
                all.add(new InNamespace(SystemNamespaces.subject(namespace), Right.SCHEMA));
            } else if (reserved == ReservedNamespace.ORDER) {
                all.add(new InNamespace(SystemNamespaces.subject(namespace), Right.WRITE));
            } else if (reserved == ReservedNamespace.ROLLBACKS && assignment.mode() == ImportMode.MERGE) {
                all.addAll(writing(assignment.values().keySet()));
            } else if (reserved == ReservedNamespace.SOURCES && ++sources == 1) { // a publication has one record
                all.addAll(ofSource(assignment));
            } else {
                return List.of(new Leader(namespace));
            }
        }
        return all;
    }

    /**
     * A source's record belongs to those who may write all namespaces of its files, before and after. By default a source is named after its
     * namespace, so the writers of that one can always take the record over: otherwise another tenant could occupy the name.
     */
    private List<Requirement> ofSource(Assignment assignment) {
        String name = SystemNamespaces.subject(assignment.namespace());
        List<Requirement> all = writing(fileNamespaces(assignment.values()));
        if (all.isEmpty() && !state.census().quotas().isEmpty()) { // a record without files uses the quota of its name
            all.addAll(writing(List.of(name)));
        }
        fileNamespaces(state.namespace(assignment.namespace()).toMap())
                .forEach(before -> all.add(new InAny(List.of(before, name), Right.WRITE)));
        return all.isEmpty() ? writing(List.of(name)) : all;
    }

    /** The keys of files have a dot. */
    public static List<String> fileNamespaces(Map<String, ? extends @Nullable String> entries) {
        List<String> namespaces = new ArrayList<>();
        entries.forEach((key, entry) -> {
            if (entry != null && key.contains(".") && entry.contains(FILE_NAMESPACE)) {
                namespaces.add(entry.substring(entry.indexOf(FILE_NAMESPACE) + FILE_NAMESPACE.length()));
            }
        });
        return namespaces;
    }

    /** A node that is unwell with the candidates aborts their rollout, and it has them if it may read one of the namespaces. */
    private List<Requirement> ofControl(Command.ControlRollout control) {
        if (control.isByLeader()) {
            return List.of(new Leader(SystemNamespaces.ROLLOUTS));
        }
        List<String> namespaces = Rollouts.find(state, control.id())
                .map(RolloutRecord::namespaces)
                .orElse(List.of());
        if (control.action() != RolloutAction.ABORT || !caller.isCertificate() || namespaces.isEmpty()) {
            return writing(namespaces);
        }
        return Grants.of(state).mayTry(caller, namespaces) ? List.of() : List.of(new InAny(namespaces, Right.READ));
    }

    private @Nullable ReservedNamespace openTo(String namespace, CommandKind command) {
        return ReservedNamespace.of(namespace)
                .filter(reserved -> reserved.isOpenTo(command))
                .filter(reserved ->
                        state.settings().version() >= Rules.TENANTS || !SystemNamespaces.isOfTenants(namespace))
                .filter(reserved -> state.settings().version() >= Rules.ORDER || reserved != ReservedNamespace.ORDER)
                .orElse(null);
    }

    private static List<Requirement> writing(Collection<String> namespaces) {
        List<Requirement> all = new ArrayList<>(namespaces.size());
        namespaces.forEach(namespace -> all.add(new InNamespace(namespace, Right.WRITE)));
        return all;
    }
}
