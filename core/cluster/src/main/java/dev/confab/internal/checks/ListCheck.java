package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.state.BrokenList;
import dev.confab.internal.state.BrokenLists;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.state.ScheduledKeys.Edit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.ShellLine;
import dev.confab.model.ImportMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a write that breaks a whole list, now or when something pending is due, or makes the voters drop a scheduled change of a list.
 * Also runs {@link ListsAsKeys} on the same keys.
 */
final class ListCheck implements Check {

    private static final int LAST_KEYS = 8;

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.refusesIf(Edits.hasKey(command, (place, key, value) -> mayBeInList(state, listsOf(place), key))
                || !scheduledItems(state, command).isEmpty());
    }

    /** The scheduled items of the lists that the command writes as one text, or leaves out of a namespace that it replaces. */
    private static List<Edit> scheduledItems(State state, Command command) {
        if (!Edits.touches(command, namespace -> ScheduledKeys.isAnyIn(state, namespace))) {
            return List.of();
        }
        Stream<Edit> ofReplaced = Edits.assignments(command).stream()
                .filter(each -> each.mode() == ImportMode.REPLACE)
                .flatMap(each -> ScheduledKeys.in(state, each.namespace()));
        Stream<Edit> ofNamed = WrittenKeys.of(state, command).entrySet().stream()
                .flatMap(each -> ScheduledKeys.of(
                        state, each.getKey(), asLists(each.getValue().keySet())));
        return Stream.concat(ofReplaced, ofNamed)
                .filter(edit -> edit.key().contains("["))
                .toList();
    }

    /** Items without a first one would count as the keys of a map, which a text does not meet. */
    private static List<String> asLists(Set<String> keys) {
        return keys.stream()
                .filter(key -> !key.contains("["))
                .map(ListKeys::whole)
                .toList();
    }

    /** The cancellation of an expiry names its key. */
    private static String listsOf(String place) {
        return SystemNamespaces.isPending(place) ? SystemNamespaces.subject(place) : place;
    }

    private static boolean mayBeInList(State state, String namespace, String key) {
        return !SystemNamespaces.isReserved(namespace)
                && (mayBeInList(state.namespace(namespace), key)
                        || mayBeInList(state.namespace(SystemNamespaces.expiry(namespace)), key));
    }

    /** Brackets sort after dots, so it is enough to check the last keys of a root. */
    private static boolean mayBeInList(Namespace namespace, String key) {
        if (key.contains("[")) {
            return true;
        }
        if (!namespace.hasIndexes()) {
            return false;
        }
        List<String> related = namespace.related(Namespace.rootOf(key));
        return related.subList(Math.max(0, related.size() - LAST_KEYS), related.size()).stream()
                .anyMatch(one -> one.contains("["));
    }

    @Override
    public List<Found> find(Trial trial) {
        List<Found> found = new ArrayList<>();
        SortedMap<String, Map<String, @Nullable String>> byNamespace = namedKeys(trial);
        Map<String, Set<String>> keys = new TreeMap<>();
        byNamespace.forEach((namespace, named) -> keys.put(namespace, new HashSet<>(named.keySet())));
        scheduledItems(trial.before(), trial.command())
                .forEach(edit -> keys.computeIfAbsent(edit.namespace(), any -> new HashSet<>())
                        .add(edit.key()));
        keys.forEach((namespace, ofLists) -> {
            Map<String, @Nullable String> named = byNamespace.getOrDefault(namespace, new HashMap<>());
            found.addAll(brokenLists(trial, namespace, named, ofLists));
            found.addAll(ListsAsKeys.find(trial, namespace, named));
        });
        return found;
    }

    /** By namespace, the keys that may belong to lists, and their values. */
    private static SortedMap<String, Map<String, @Nullable String>> namedKeys(Trial trial) {
        SortedMap<String, Map<String, @Nullable String>> named = new TreeMap<>();
        boolean isRollback = Edits.isRollback(trial.command());
        Edits.forEach(trial.command(), (place, key, value) -> {
            String namespace = listsOf(place);
            boolean mayNameList = isRollback && value == null;
            if ((mayNameList && !SystemNamespaces.isReserved(namespace))
                    || mayBeInList(trial.after(), namespace, key)) {
                named.computeIfAbsent(namespace, any -> new HashMap<>()).put(key, value);
            }
        });
        return named;
    }

    private static List<Found> brokenLists(
            Trial trial, String namespace, Map<String, @Nullable String> named, Set<String> keys) {
        BrokenLists lists = new BrokenLists(trial.after(), namespace, keys, trial.mayRead());
        // Somebody else's rollout may never be promoted, but its own writer means it to be.
        List<BrokenList> now = trial.command() instanceof Command.StartRollout
                ? new BrokenLists(trial.edited(), namespace, keys, trial.mayRead()).now()
                : lists.now();
        Collection<BrokenList> broken =
                firstByName(Stream.concat(lists.all().stream(), now.stream())).values();
        List<Found> found = new ArrayList<>();
        if (isOfItems(trial.command(), named)) {
            Set<String> names = names(broken);
            lists.hidingLongerLists(named.keySet()).stream()
                    .filter(list -> !names.contains(uniformName(list)))
                    .forEach(list -> found.add(Found.warning(Code.HIDDEN_LIST, list.toString())));
        }
        if (broken.isEmpty()) {
            return found;
        }
        BrokenLists earlier = new BrokenLists(trial.before(), namespace, keys, trial.mayRead());
        Map<String, BrokenList> causes = newDefects(trial, earlier, now, lists.due());
        for (BrokenList list : broken) {
            BrokenList cause = causes.get(uniformName(list));
            found.add(new Found(
                    Code.BROKEN_LIST, list.describeFor(trial.mayRead()), cause == null ? null : refusal(trial, cause)));
        }
        return found;
    }

    /** The first defect that the write itself gives to each list, by its uniform name. */
    private static Map<String, BrokenList> newDefects(
            Trial trial, BrokenLists before, List<BrokenList> now, BrokenLists.Due due) {
        BrokenLists.Due wasDue = before.due();
        Set<String> wereBrokenNow = names(before.now());
        Set<String> wereBrokenLater = names(wasDue.broken());
        Stream<BrokenList> later = due.broken().stream().filter(list -> !wereBrokenLater.contains(uniformName(list)));
        Map<List<String>, Map<String, Integer>> lowestIndexes = new HashMap<>();
        Stream<BrokenList> broken = Stream.concat(now.stream(), later)
                .filter(list -> !wereBrokenNow.contains(uniformName(list)))
                .filter(list -> wasList(trial, list, lowestIndexes));
        // A dropped change is lost, even if its keys are those of a map, or the list was broken before.
        Set<String> wereDropped =
                wasDue.dropping().stream().map(ListCheck::eventOf).collect(Collectors.toSet());
        Stream<BrokenList> dropping = due.dropping().stream().filter(list -> !wereDropped.contains(eventOf(list)));
        return firstByName(Stream.concat(broken, dropping));
    }

    private static Map<String, BrokenList> firstByName(Stream<BrokenList> lists) {
        return lists.collect(
                Collectors.toMap(ListCheck::uniformName, list -> list, (first, next) -> first, LinkedHashMap::new));
    }

    private static String uniformName(BrokenList list) {
        return KeyGroups.uniform(list.name());
    }

    private static String eventOf(BrokenList list) {
        return Objects.requireNonNull(list.pending()).id();
    }

    private static boolean isOfItems(Command command, Map<String, @Nullable String> named) {
        return Edits.assignments(command).isEmpty()
                && !named.containsValue(null) // a whole list has a removal
                && !(command instanceof Command.StartRollout start && start.isFromPlan());
    }

    private static Set<String> names(Collection<BrokenList> lists) {
        return lists.stream().map(ListCheck::uniformName).collect(Collectors.toSet());
    }

    /**
     * Other keys with numbers may be those of a map.
     *
     * @param lowestIndexes a cache by layer and root, since each item of a long list may have a broken list of its own
     */
    private static boolean wasList(
            Trial trial, BrokenList list, Map<List<String>, Map<String, Integer>> lowestIndexes) {
        String root = Namespace.rootOf(list.name());
        return trial.before().schemaOf(list.namespace()).listRuleFor(list.name()) != null
                || LayerList.usual(list.namespace()).stream()
                        .filter(trial.mayRead())
                        .map(layer -> lowestIndexes.computeIfAbsent(
                                List.of(layer, root),
                                any -> ListKeys.lowestIndexes(trial.before().namespace(layer), root)))
                        .flatMap(lowest -> Stream.ofNullable(lowest.get(uniformName(list))))
                        .limit(1)
                        .anyMatch(index -> index == 0);
    }

    private static String refusal(Trial trial, BrokenList list) {
        if (list.pending() != null && !trial.isDeferred() && !Edits.hasTemporaryValue(trial.command())) {
            return "after this write " + list.describeFor(trial.mayRead());
        }
        boolean mayName =
                list.pending() == null || list.pending().namespaces().stream().allMatch(trial.mayRead());
        return "after this write the list " + list.name() + " in " + list.namespace() + " "
                + (mayName ? list.defect() : "conflicts with a scheduled change that you may not read")
                + "; write all its items with " + ShellLine.of("confab list put", list.namespace(), list.name())
                + ", or drop one with confab list remove --item";
    }
}
