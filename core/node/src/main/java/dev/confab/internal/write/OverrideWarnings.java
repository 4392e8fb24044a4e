package dev.confab.internal.write;

import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.state.ScheduledKeys.Edit;
import dev.confab.internal.state.ScheduledKeys.Schedule;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.text.NameList;
import dev.confab.internal.text.ShellLine;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns a writer of what overrides its keys: a scheduled change, or a sealed value in the next layer. Each cause gets one sentence. These
 * have no colon before a blank, since the console masks what follows one in a text that names a secret. Immutable.
 */
public final class OverrideWarnings {

    /** How the warning of a schedule begins if its reader may read that. */
    public static final String SCHEDULED = "scheduled change ";

    private final Command command;
    private final Predicate<String> mayRead;

    /** By namespace and key; null for a removal. */
    private final Map<String, Map<String, @Nullable String>> written = new HashMap<>();

    /** @param mayRead the namespaces that the warnings may tell of */
    public OverrideWarnings(State before, Command command, Predicate<String> mayRead) {
        this.command = Command.Checked.unwrapped(command);
        this.mayRead = mayRead;
        Edits.forEach(command, this::add);
        if (this.command instanceof Command.ControlRollout control && control.action() == RolloutAction.PROMOTE) {
            Rollouts.findOpen(before, control.id())
                    .map(RolloutRecord::namespaces)
                    .orElse(List.of())
                    .forEach(namespace -> written.put(namespace, Rollouts.candidates(before, namespace)));
        }
    }

    private void add(String namespace, String key, @Nullable String value) {
        if (!SystemNamespaces.isReserved(namespace)) {
            written.computeIfAbsent(namespace, any -> new HashMap<>()).put(key, value);
        }
    }

    /** False for nearly all writes, at the cost of a lookup for each namespace. */
    static boolean mayApply(State state, Command command) {
        return Edits.touches(
                command,
                namespace -> ScheduledKeys.isAnyIn(state, namespace)
                        || !state.seals().directlyAbove(namespace).isEmpty());
    }

    /** Returns the warnings for that outcome of the command, by a state that includes it. */
    public List<String> of(Outcome outcome, State after) {
        return Stream.concat(ofSchedules(outcome, after).stream(), ofSealedValues(after).stream())
                .toList();
    }

    private Optional<String> ofSchedules(Outcome outcome, State after) {
        SortedMap<Schedule, List<Edit>> found = scheduledEdits(after)
                .filter(edit -> !isOwn(edit.schedule(), outcome))
                .collect(Collectors.groupingBy(
                        Edit::schedule, () -> new TreeMap<>(Schedule.FIRST_DUE), Collectors.toList()));
        return found.entrySet().stream()
                .findFirst()
                .map(first -> sentence(first.getKey(), first.getValue(), found.size() - 1));
    }

    /** A write that replaces a namespace also says which keys it must not have. */
    private Stream<Edit> scheduledEdits(State after) {
        Set<String> replaced = Edits.assignments(command).stream()
                .filter(each -> each.mode() == ImportMode.REPLACE)
                .map(Assignment::namespace)
                .collect(Collectors.toSet());
        return Stream.concat(
                replaced.stream().flatMap(namespace -> ScheduledKeys.in(after, namespace)),
                written.entrySet().stream()
                        .filter(each -> !replaced.contains(each.getKey()))
                        .flatMap(each -> ScheduledKeys.of(
                                after, each.getKey(), each.getValue().keySet())));
    }

    private static boolean isOwn(Schedule schedule, Outcome outcome) {
        return outcome instanceof Outcome.Committed && schedule.revision() == outcome.revision();
    }

    /** As in the list of pending changes, a schedule can be read by whoever may read all its namespaces. */
    private String sentence(Schedule schedule, List<Edit> edits, int later) {
        String when = " at " + schedule.due()
                + (command instanceof Command.StartRollout ? ", which can abort this rollout" : "")
                + (later == 0 ? "" : " (" + later + " more after it, see confab pending)");
        if (!schedule.namespaces().stream().allMatch(mayRead)) {
            return "a scheduled change that you may not read is due to overwrite keys of this write" + when
                    + "; an administrator can cancel it";
        }
        SortedMap<String, List<String>> keys = edits.stream()
                .collect(Collectors.groupingBy(
                        Edit::namespace, TreeMap::new, Collectors.mapping(Edit::key, Collectors.toList())));
        return SCHEDULED + schedule.id() + " of " + schedule.author() + " is due to overwrite " + names(keys) + when
                + "; to drop all of it, run " + ShellLine.of("confab pending cancel", schedule.id());
    }

    private Optional<String> ofSealedValues(State after) {
        SortedMap<String, List<String>> hidden = new TreeMap<>();
        SortedSet<String> sealed = new TreeSet<>();
        written.forEach((namespace, values) -> after.seals().directlyAbove(namespace).stream()
                .filter(mayRead)
                .forEach(layer -> hiddenBy(after.namespace(layer), values).forEach(key -> {
                    hidden.computeIfAbsent(namespace, any -> new ArrayList<>()).add(key);
                    sealed.add(layer);
                })));
        return sealed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the plaintext of " + names(hidden) + " is hidden by a sealed value in "
                                + NameList.of(sealed)
                                + "; to change the secret, write it there, since the history keeps plaintext for every node to read");
    }

    /** The keys among those values that the layer has too, in any spelling or as a part of its list. */
    private static Stream<String> hiddenBy(Namespace layer, Map<String, @Nullable String> values) {
        Map<String, Set<String>> byRoot = values.keySet().stream()
                .filter(key -> values.get(key) != null)
                .collect(Collectors.groupingBy(Namespace::rootOf, Collectors.toSet()));
        return byRoot.entrySet().stream().flatMap(root -> {
            Set<String> higher = Set.copyOf(layer.related(root.getKey()));
            Set<String> lower = root.getValue();
            return Stream.concat(lower.stream().filter(higher::contains), KeyGroups.hidden(higher, lower).stream());
        });
    }

    /** As {@code hosts, limit in prod/orders}: the first few namespaces, each with its first few keys. */
    private static String names(SortedMap<String, List<String>> keysByNamespace) {
        return NameList.of(keysByNamespace.entrySet().stream()
                .map(each -> NameList.of(withoutItems(each.getValue())) + " in " + each.getKey())
                .toList());
    }

    /** A list is named once. */
    private static SortedSet<String> withoutItems(Collection<String> keys) {
        SortedSet<String> names = keys.stream()
                .map(key -> Objects.requireNonNullElse(ListKeys.listOfWhole(key), key))
                .collect(Collectors.toCollection(TreeSet::new));
        ListKeys.grouped(keys).forEach((list, items) -> {
            items.forEach(names::remove);
            names.add(list);
        });
        return names;
    }
}
