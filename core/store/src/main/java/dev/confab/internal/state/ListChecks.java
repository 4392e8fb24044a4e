package dev.confab.internal.state;

import dev.confab.model.Pending;
import dev.confab.model.VersionedValue;
import dev.confab.schema.KeyRule;
import dev.confab.schema.Violation;
import dev.confab.schema.Violations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What voters refuse because of lists, from {@link Rules#LISTS} on. Pure. */
public final class ListChecks {

    private ListChecks() {}

    /**
     * Adds the lists that the schema wants whole, and that a change of those keys has broken, now or at the end of a temporary value. A
     * scheduled change is checked when it is due.
     */
    static void checkChanged(State after, String namespace, Collection<String> keys, Violations into) {
        if (after.schemaOf(namespace).hasListRules()) {
            check(after, new BrokenLists(after, namespace, keys), into);
        }
    }

    /** As {@link #checkChanged}, for all lists of the namespace. */
    public static void checkPresent(State state, String namespace, Violations into) {
        if (state.schemaOf(namespace).hasListRules()) {
            check(state, BrokenLists.ofAll(state, namespace), into);
        }
    }

    private static void check(State state, BrokenLists lists, Violations into) {
        List<BrokenList> now = lists.now();
        for (BrokenList broken : now.isEmpty() ? lists.whenDue() : now) {
            KeyRule rule = state.schemaOf(broken.namespace()).listRuleFor(broken.name());
            if (rule != null && !(broken.pending() instanceof Pending.Scheduled)) {
                into.add(violation(broken, rule.target()));
            }
        }
    }

    /**
     * Refuses a scheduled change that breaks a whole list which has another length or form by now: its indexes meant other items. What is
     * due at the same time counts with it, because a program may schedule each item by itself.
     */
    static @Nullable Decision refuseOutdated(
            State before, State after, Pending.Scheduled scheduled, Collection<Operation> operations) {
        Map<String, List<String>> keys = new TreeMap<>();
        operations.forEach(each -> keys.computeIfAbsent(each.namespace(), any -> new ArrayList<>()).add(each.key()));
        Violations found = new Violations();
        keys.forEach((namespace, named) -> {
            BrokenLists lists = new BrokenLists(after, namespace, named);
            if (!lists.now().isEmpty() && new BrokenLists(before, namespace, named).now().isEmpty()) {
                lists.with(dueAt(scheduled.due(), lists.scheduled().values(), namespace)).stream()
                        .filter(broken -> isOutdated(before, broken, scheduled, operations))
                        .forEach(broken -> found.add(violation(broken, ListKeys.whole(broken.name()))));
            }
        });
        return found.isEmpty() ? null : Decision.Invalid.of(before.revision(), found);
    }

    private static Map<String, @Nullable String> dueAt(
            Instant time, Collection<VersionedValue> scheduled, String namespace) {
        Map<String, @Nullable String> values = new HashMap<>();
        scheduled.stream()
                .filter(entry -> PendingText.due(entry.value()) == time.toEpochMilli())
                .flatMap(entry -> PendingText.operations(entry.value()).stream())
                .filter(each -> each.namespace().equals(namespace))
                .forEach(each -> values.put(each.key(), each.newValue()));
        return values;
    }

    /** Whether the list has changed since the scheduling. New items do not count if the change only sets items: a program is appending them. */
    private static boolean isOutdated(
            State before, BrokenList broken, Pending.Scheduled scheduled, Collection<Operation> operations) {
        Namespace namespace = before.namespace(broken.namespace());
        WholeList list = new WholeList(broken.namespace(), broken.name());
        boolean onlySetsItems = operations.stream()
                .filter(list::has)
                .allMatch(each -> each.newValue() != null && ListKeys.indexIn(list.name(), each.key()) != null);
        List<String> newer = new ArrayList<>(ListKeys.of(namespace, list.name()));
        newer.removeIf(key -> namespace.get(key).orElseThrow().revision() <= scheduled.revision()
                || (onlySetsItems && ListKeys.indexIn(list.name(), key) != null));
        namespace.tombstones().forEach((key, removed) -> {
            if (removed.revision() > scheduled.revision() && ListKeys.isIn(list.name(), key)) {
                newer.add(key);
            }
        });
        return !newer.isEmpty();
    }

    private static Violation violation(BrokenList broken, String rule) {
        return new Violation(broken.namespace(), broken.name(), rule, "a whole list", "one that " + broken.defect());
    }
}
