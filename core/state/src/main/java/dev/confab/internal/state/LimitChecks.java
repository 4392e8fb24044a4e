package dev.confab.internal.state;

import dev.confab.internal.state.quota.Capacity;
import dev.confab.model.Condition;
import dev.confab.model.Limit;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the parts of a request against the {@link Limits} of a state. Each method returns the refusal, or null. Pure. */
record LimitChecks(State before) {

    @Nullable
    Decision causeTooLong(Cause cause) {
        Decision refused = check(Limit.AUTHOR_BYTES, NameRules.utf8Bytes(cause.author()), "the author");
        return refused != null ? refused : check(Limit.REASON_BYTES, NameRules.utf8Bytes(cause.reason()), "the reason");
    }

    /** A conflict is remembered with its condition, so a condition is as bounded as a change. */
    @Nullable
    Decision conditionsTooLarge(List<Condition> conditions) {
        Decision refused = check(Limit.TRANSACTION_CHANGES, conditions.size(), "the list of conditions");
        for (int i = 0; refused == null && i < conditions.size(); i++) {
            Condition condition = conditions.get(i);
            String key = condition instanceof Condition.Version version ? version.key() : "";
            refused = nameTooLong(condition.namespace(), key);
        }
        return refused;
    }

    /** Orders are counted by themselves, so that they do not halve the number of files in a command. */
    @Nullable
    Decision assignmentsTooMany(List<Assignment> assignments) {
        boolean hasOrders = before.settings().version() >= Rules.ORDER;
        long orders = assignments.stream()
                .filter(each -> hasOrders && SystemNamespaces.isOrder(each.namespace()))
                .count();
        long count = Math.max(orders, assignments.size() - orders);
        return check(Limit.TRANSACTION_CHANGES, count, "the list of namespaces");
    }

    @Nullable
    Decision transactionTooLarge(List<Operation> operations) {
        long bytes = 0;
        for (Operation operation : operations) {
            bytes += NameRules.utf8Bytes(operation.key());
            bytes += operation instanceof Operation.Put put ? bytesOf(put) : 0;
        }
        Decision refused = check(Limit.TRANSACTION_CHANGES, operations.size(), "the transaction");
        return refused != null ? refused : check(Limit.TRANSACTION_BYTES, bytes, "the transaction");
    }

    /** With what is to be kept of the value beneath: the commit has both, and the one that brings it back is no larger. */
    private long bytesOf(Operation.Put put) {
        String beneath = put.expiresAfter() == null ? null : Expiries.beneath(before, put);
        return NameRules.utf8Bytes(put.value()) + (beneath == null ? 0 : NameRules.utf8Bytes(beneath));
    }

    @Nullable
    Decision scheduleTooLarge(Command.Schedule schedule, Instant time) {
        long ahead = schedule.due().toEpochMilli() - time.toEpochMilli();
        Decision refused = check(Limit.SCHEDULE_AHEAD_MILLIS, ahead, "the schedule");
        return refused != null ? refused : operationsTooLarge(schedule.operations());
    }

    /** For operations that are stored, to be carried out later. */
    @Nullable
    Decision operationsTooLarge(List<Operation> operations) {
        Decision refused = transactionTooLarge(operations);
        for (Operation operation : operations) {
            Change change = new Change(operation.namespace(), operation.key(), 1, operation.newValue());
            refused = refused == null ? changeTooLarge(change) : refused;
        }
        return refused;
    }

    @Nullable
    Decision changeTooLarge(Change change) {
        Decision refused = nameTooLong(change.namespace(), change.key());
        String value = change.newValue();
        if (refused == null && value != null) {
            refused = check(Limit.VALUE_BYTES, NameRules.utf8Bytes(value), "the value of", change.key());
        }
        return refused;
    }

    private @Nullable Decision nameTooLong(String namespace, String key) {
        Decision refused = check(Limit.NAMESPACE_NAME_BYTES, nameBytes(namespace), "namespace", namespace);
        return refused != null ? refused : check(Limit.KEY_BYTES, NameRules.utf8Bytes(key), "key", key);
    }

    /** One of the cluster's own is as long as that which it is about. */
    private static long nameBytes(String namespace) {
        return NameRules.utf8Bytes(SystemNamespaces.subject(namespace));
    }

    /** What was too large before may shrink step by step; only growth is refused. */
    @Nullable
    Decision storeTooLarge(State after, List<Change> changes) {
        String first = null; // by name, so that voters of all releases give the same refusal
        for (Change change : changes) {
            String name = change.namespace();
            if ((first == null || name.compareTo(first) < 0) && namespaceTooLarge(after, name) != null) {
                first = name;
            }
        }
        if (first != null) {
            return namespaceTooLarge(after, first);
        }
        Namespace oldNotes = passingNotes(before);
        Namespace newNotes = passingNotes(after);
        long namespaces =
                Capacity.namespaces(before) + Integer.signum(newNotes.size()) - Integer.signum(oldNotes.size());
        Decision refused = checkGrowth(Limit.NAMESPACES, namespaces, Capacity.namespaces(after), "the store");
        boolean grows = after.bytes() - newNotes.bytes() > before.bytes() - oldNotes.bytes()
                || (hasTenants()
                        && after.namespaceCount() - before.namespaceCount()
                                > Long.signum(newNotes.revision()) - Long.signum(oldNotes.revision()));
        return refused == null && grows ? check(Limit.STORE_BYTES, Capacity.bytes(after), "the store") : refused;
    }

    /** The records of rollbacks, if they pass a full store. */
    private Namespace passingNotes(State state) {
        return hasTenants() ? state.namespace(SystemNamespaces.ROLLBACKS) : Namespace.EMPTY;
    }

    private boolean hasTenants() {
        return before.settings().version() >= Rules.TENANTS;
    }

    private @Nullable Decision namespaceTooLarge(State after, String name) {
        if (hasTenants() && name.equals(SystemNamespaces.SCHEDULED)) {
            return null; // all tenants share it; PENDING and STORE_BYTES bound it
        }
        Namespace old = before.namespace(name);
        Namespace grown = after.namespace(name);
        Decision refused =
                grown.size() > old.size() ? check(Limit.NAMESPACE_KEYS, grown.size(), "namespace", name) : null;
        return refused == null && grown.bytes() > old.bytes()
                ? check(Limit.NAMESPACE_BYTES, grown.bytes(), "namespace", name)
                : refused;
    }

    /** Builds the subject, such as "key timeout", only for a refusal. */
    private @Nullable Decision check(Limit limit, long actual, String kind, String name) {
        boolean isWithin = actual <= before.settings().limits().max(limit);
        return isWithin ? null : check(limit, actual, kind + " " + NameRules.abbreviated(name));
    }

    @Nullable
    Decision checkGrowth(Limit limit, long old, long actual, String subject) {
        return actual > old ? check(limit, actual, subject) : null;
    }

    @Nullable
    Decision check(Limit limit, long actual, String subject) {
        long max = before.settings().limits().max(limit);
        return actual <= max ? null : new Decision.Refused(before.revision(), limit, max, actual, subject);
    }
}
