package dev.confab.internal.state;

import dev.confab.model.Pending;
import dev.confab.model.VersionedValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the scheduled changes of a key. The index is built once for each set of schedules, so a write pays only a lookup. Thread-safe. */
public final class ScheduledKeys {

    private final Map<String, Map<String, List<Edit>>> byNamespaceAndRoot = new HashMap<>();
    private final Map<String, ScheduledDemands> demandsByNamespace = new ConcurrentHashMap<>(); // made on first use

    /** A scheduled change without its keys and values. */
    public record Schedule(String id, Instant due, long revision, String author, List<String> namespaces) {

        /** The order in which they take effect. */
        public static final Comparator<Schedule> FIRST_DUE =
                Comparator.comparing(Schedule::due).thenComparingLong(Schedule::revision);
    }

    /** One key that a schedule sets or removes. */
    public record Edit(Schedule schedule, String namespace, String key, boolean isRemoval) {}

    /** Takes the namespace {@link SystemNamespaces#SCHEDULED}. */
    ScheduledKeys(Namespace scheduled) {
        scheduled.forEach(this::add);
    }

    private void add(String id, VersionedValue text) {
        Pending pending = new ScheduleIndex.Line(SystemNamespaces.SCHEDULED, id, text, 0).read();
        if (pending == null) {
            return;
        }
        Schedule schedule = new Schedule(
                id, pending.due(), pending.revision(), pending.author(), List.copyOf(pending.namespaces()));
        for (Operation each : PendingText.operations(text.value())) {
            byNamespaceAndRoot
                    .computeIfAbsent(each.namespace(), any -> new HashMap<>())
                    .computeIfAbsent(ListKeys.rootOf(each.key()), any -> new ArrayList<>())
                    .add(new Edit(schedule, each.namespace(), each.key(), each.newValue() == null));
        }
    }

    /** Whether any key of that namespace is scheduled. */
    public static boolean isAnyIn(State state, String namespace) {
        return !byRoot(state, namespace).isEmpty();
    }

    /** Returns all that is scheduled in that namespace. */
    public static Stream<Edit> in(State state, String namespace) {
        return byRoot(state, namespace).values().stream().flatMap(List::stream);
    }

    /** Returns the text that an edit of that state writes; empty for a removal. The index keeps no values. */
    public static Optional<String> valueOf(State state, Edit edit) {
        return operations(state, edit.schedule().id()).stream()
                .filter(each ->
                        each.namespace().equals(edit.namespace()) && each.key().equals(edit.key()))
                .flatMap(each -> Stream.ofNullable(each.newValue()))
                .findFirst();
    }

    /** Returns what the scheduled change of that id does, with its values; nothing if that state lacks it. */
    public static List<Operation> operations(State state, String id) {
        String text = state.namespace(SystemNamespaces.SCHEDULED).value(id);
        return text == null ? List.of() : PendingText.operations(text);
    }

    /** Returns the scheduled changes that name a key of that namespace. */
    static Collection<Schedule> schedulesIn(State state, String namespace) {
        Map<String, Schedule> byId = new HashMap<>();
        in(state, namespace).forEach(edit -> byId.put(edit.schedule().id(), edit.schedule()));
        return byId.values();
    }

    /** Returns what the scheduled changes need of that namespace, by its rules in that state. */
    static ScheduledDemands demandsOn(State state, String namespace) {
        if (!isAnyIn(state, namespace)) {
            return new ScheduledDemands(
                    state, namespace); // not kept: the index would grow with the namespaces that are written
        }
        Map<String, ScheduledDemands> kept =
                state.namespace(SystemNamespaces.SCHEDULED).scheduledKeys().demandsByNamespace;
        ScheduledDemands demands = kept.get(namespace);
        if (demands == null || !demands.isFor(state.schemaOf(namespace))) {
            demands = new ScheduledDemands(state, namespace);
            kept.put(namespace, demands);
        }
        return demands;
    }

    /** Returns the edits that change one of those keys or its list, or set another spelling of it. */
    public static Stream<Edit> of(State state, String namespace, Collection<String> keys) {
        Map<String, List<Edit>> scheduled = byRoot(state, namespace);
        return keys.stream()
                .filter(key -> scheduled.containsKey(ListKeys.rootOf(key)))
                .collect(Collectors.groupingBy(ListKeys::rootOf, Collectors.toSet()))
                .entrySet()
                .stream()
                .flatMap(root -> matching(
                        scheduled.getOrDefault(root.getKey(), List.of()),
                        root.getValue(),
                        state.namespace(namespace).related(root.getKey())));
    }

    /** All three have the keys of one root. */
    private static Stream<Edit> matching(List<Edit> edits, Set<String> keys, List<String> stored) {
        List<String> named = keys.stream().map(ListKeys::firstIfWhole).toList();
        List<String> scheduled =
                edits.stream().map(edit -> ListKeys.firstIfWhole(edit.key())).toList();
        KeyGroups groups = KeyGroups.of(List.of(named, scheduled, stored));
        Set<String> namedGroups = named.stream().map(groups::of).collect(Collectors.toSet());
        return edits.stream().filter(edit -> {
            String group = groups.of(ListKeys.firstIfWhole(edit.key()));
            return namedGroups.contains(group)
                    && (!edit.isRemoval() || groups.isList(group) || keys.contains(edit.key()));
        });
    }

    private static Map<String, List<Edit>> byRoot(State state, String namespace) {
        return state.namespace(SystemNamespaces.SCHEDULED)
                .scheduledKeys()
                .byNamespaceAndRoot
                .getOrDefault(namespace, Map.of());
    }
}
