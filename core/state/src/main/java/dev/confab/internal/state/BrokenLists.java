package dev.confab.internal.state;

import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.Pending;
import dev.confab.model.VersionedValue;
import dev.confab.schema.KeyRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which lists of one namespace are broken after a change, inner ones too: now, or when something pending falls due. Every
 * warning and decision about broken lists comes from here, so what {@link #now} and {@link #whenDue} find changes only with the cluster's
 * rules. Pure.
 */
public final class BrokenLists {

    /** How many of the expiries and scheduled changes of these lists are tried. */
    static final int EVENTS_MAX = 100;

    /** How many keys these tries may read in all. Each reads all keys of the lists, so long lists get fewer tries. */
    private static final int KEY_READS_MAX = 100_000;

    private static final String LOWEST_LAYER = "global";

    private final State state;
    private final String namespace;
    private final Predicate<String> mayRead;
    private final SortedSet<String> roots = new TreeSet<>();

    /** Looks at the lists to which those keys belong, in the state after their change. */
    public BrokenLists(State state, String namespace, Collection<String> keys) {
        this(state, namespace, keys, layer -> true);
    }

    /** As above, but lower layers that the caller may not read count as empty. */
    public BrokenLists(State state, String namespace, Collection<String> keys, Predicate<String> mayRead) {
        this.mayRead = mayRead;
        this.state = state;
        this.namespace = namespace;
        keys.forEach(key -> roots.add(ListKeys.rootOf(key)));
    }

    /** Looks at all lists of the namespace. */
    public static BrokenLists ofAll(State state, String namespace) {
        List<String> items = state.namespace(namespace).values().keys();
        items.removeIf(key -> key.indexOf('[') <= 0);
        return new BrokenLists(state, namespace, items);
    }

    /** Throws an {@link IllegalStateException} if the list with those keys is broken. Lists in its items may be. */
    public static void requireWhole(WholeList list, Collection<String> keys) {
        for (ListShape shape : ListShape.of(keys)) {
            BrokenList broken = KeyGroups.uniform(shape.name()).equals(KeyGroups.uniform(list.name()))
                    ? shape.asBroken(list.namespace())
                    : null;
            if (broken != null) {
                throw new IllegalStateException(broken.toString());
            }
        }
    }

    /** The lists that are broken now or will be, each with its first defect. */
    public List<BrokenList> all() {
        Map<String, BrokenList> byName = new LinkedHashMap<>();
        Stream.of(now(), whenDue(), whenPromoted())
                .flatMap(List::stream)
                .forEach(broken -> byName.putIfAbsent(KeyGroups.uniform(broken.name()), broken));
        return List.copyOf(byName.values());
    }

    public List<BrokenList> now() {
        return in(state.namespace(namespace));
    }

    /** Those that are broken with these changes on top; null removes. */
    private List<BrokenList> with(Map<String, @Nullable String> changes) {
        Map<String, @Nullable VersionedValue> values = new HashMap<>();
        changes.forEach((key, value) -> values.put(key, value == null ? null : new VersionedValue(value, 0, 0)));
        return in(state.namespace(namespace).with(values));
    }

    /** Those that are broken with these changes on top, or else once all their temporary values have ended. */
    List<BrokenList> nowOrExpired(Map<String, @Nullable String> changes) {
        List<BrokenList> now = with(changes);
        Map<String, @Nullable String> restored = new HashMap<>();
        Namespace temporary = state.namespace(SystemNamespaces.expiry(namespace));
        for (String root : roots) {
            for (String key : temporary.related(root)) {
                restored.put(key, Expiries.beneath(state, new Operation.Remove(namespace, key)));
            }
        }
        if (!now.isEmpty() || restored.isEmpty()) {
            return now;
        }
        restored.putAll(changes);
        return with(restored);
    }

    private List<BrokenList> whenPromoted() {
        return Rollouts.openIn(state, namespace).stream()
                .flatMap(rollout -> with(Rollouts.candidates(state, namespace)).stream()
                        .map(broken -> broken.whenPromoted(rollout.id())))
                .toList();
    }

    /** Runs the voters' own code on a state that has only this namespace, and what is pending for these lists. */
    List<BrokenList> whenDue() {
        List<BrokenList> found = new ArrayList<>();
        tryPending(withPendingOnly(List.of()), found::add, found::add);
        return found;
    }

    /**
     * What {@link #whenDue} finds, by its consequence, but with the lower layers: voters see those when the time has come.
     *
     * @param broken lists that applications will get
     * @param dropping those for which the voters will drop a scheduled change instead
     */
    public record Due(List<BrokenList> broken, List<BrokenList> dropping) {}

    public Due due() {
        Due due = new Due(new ArrayList<>(), new ArrayList<>());
        tryPending(withPendingOnly(lowerLayers()), due.broken()::add, due.dropping()::add);
        return due;
    }

    private void tryPending(State start, Consumer<BrokenList> onBroken, Consumer<BrokenList> onDropping) {
        State future = start;
        int keys = roots.stream()
                .mapToInt(root -> state.namespace(namespace).related(root).size())
                .sum();
        int tries = Math.min(EVENTS_MAX, 1 + KEY_READS_MAX / (1 + keys));
        for (int i = 0; i < tries; i++) {
            Pending next = ScheduleIndex.pending(future, 1).stream().findFirst().orElse(null);
            if (next == null) {
                break;
            }
            Evaluation tick = Evaluation.ofTick(future, next.due());
            State tried = Objects.requireNonNullElse(tick.attempted(), tick.after());
            future = tick.after();
            boolean isDropped = tried.namespace(namespace).revision()
                    != future.namespace(namespace).revision();
            if (isDropped) {
                new BrokenLists(tried, namespace, roots)
                        .nowOrExpired(Map.of())
                        .forEach(broken -> onDropping.accept(broken.when(next, true)));
            } else if (ScheduleIndex.of(future).dueBy(next.due()) == 0) { // what is due together counts together
                in(future.namespace(namespace)).forEach(broken -> onBroken.accept(broken.when(next, false)));
            }
        }
    }

    private State withPendingOnly(List<String> layers) {
        String expiry = SystemNamespaces.expiry(namespace);
        Namespace temporary = state.namespace(expiry);
        Map<String, VersionedValue> expiries = new HashMap<>();
        temporary.forEach((key, entry) -> {
            if (roots.contains(Namespace.rootOf(key))) {
                expiries.put(key, entry);
            }
        });
        PersistentMap.Edit<Namespace> kept = PersistentMap.<Namespace>empty().edit();
        layers.forEach(layer -> kept.put(layer, state.namespace(layer)));
        kept.put(namespace, state.namespace(namespace));
        kept.put(expiry, Namespace.of(expiries));
        kept.put(SystemNamespaces.SCHEDULED, Namespace.of(scheduled()));
        return new State(state.head(), state.time(), state.settings(), kept.build(), state.bytes());
    }

    /** The scheduled changes that concern these lists, by id. */
    SortedMap<String, VersionedValue> scheduled() {
        SortedMap<String, VersionedValue> found = new TreeMap<>();
        state.namespace(SystemNamespaces.SCHEDULED).forEach((id, entry) -> {
            if (entry.value().contains(namespace)
                    && ScheduleIndex.scheduled(state, id).isPresent()
                    && PendingText.operations(entry.value()).stream().anyMatch(this::isConcerned)) {
                found.put(id, entry);
            }
        });
        return found;
    }

    private boolean isConcerned(Operation operation) {
        return operation.namespace().equals(namespace) && roots.contains(ListKeys.rootOf(operation.key()));
    }

    private List<BrokenList> in(Namespace values) {
        List<BrokenList> found = new ArrayList<>();
        for (String root : values.hasIndexes() ? roots : Set.<String>of()) {
            for (ListShape shape : ListShape.of(values.related(root))) {
                BrokenList broken = shape.asBroken(namespace);
                String lower = broken == null || shape.hasFirst() ? null : lowerLayerWith(shape.name());
                if (lower != null) {
                    found.add(BrokenList.hiding(namespace, shape.name(), lower));
                } else if (broken != null && isList(shape, values)) {
                    found.add(broken);
                }
            }
        }
        return found;
    }

    private boolean isList(ListShape shape, Namespace values) {
        KeyRule rule = state.schemaOf(namespace).listRuleFor(shape.name());
        return shape.looksLikeList(values) || (rule != null && !rule.isPattern());
    }

    /** The lists that consist only of those keys, and hide a longer list of a lower layer: their writer may expect a merge. */
    public List<BrokenList> hidingLongerLists(Set<String> written) {
        List<BrokenList> found = new ArrayList<>();
        for (ListShape shape : ListShape.of(written)) {
            String name = shape.name();
            String lower = lowerLayerWith(name);
            if (lower != null
                    && written.containsAll(ListKeys.of(state.namespace(namespace), name))
                    && ListKeys.of(state.namespace(lower), name).size()
                            > written.stream()
                                    .filter(key -> ListKeys.isIn(name, key))
                                    .count()) {
                found.add(BrokenList.hiding(namespace, name, lower));
            }
        }
        return found;
    }

    /** The nearest of the usual layers below this namespace that has a list of that name. An inner list goes with its outer one. */
    private @Nullable String lowerLayerWith(String list) {
        if (!ListKeys.indexes(list).isEmpty()) {
            return null;
        }
        return lowerLayers().stream()
                .filter(layer ->
                        ListKeys.indexesOf(state.namespace(layer), list).contains(0))
                .findFirst()
                .orElse(null);
    }

    /** Those of the usual layers that the caller may read, the nearest first. */
    private List<String> lowerLayers() {
        List<String> layers = new ArrayList<>();
        for (String layer = namespace; !layer.equals(LOWEST_LAYER); ) {
            layer = layer.contains("/") ? layer.substring(0, layer.lastIndexOf('/')) : LOWEST_LAYER;
            layers.add(layer);
        }
        return layers.stream().filter(mayRead).toList();
    }
}
