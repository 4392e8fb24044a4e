package dev.confab.internal.settings;

import dev.confab.internal.replica.Hider;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.LocalLayer;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the keys of a namespace that the layers above it hide: by the same key, by another spelling, or by their own list. A node may have
 * a small layer for each of many tenants, so a layer costs as much as its own keys if those are fewer. Used once.
 */
public final class HigherLayers {

    private final Namespace own;
    private final Map<String, Set<String>> keysByRoot;
    private final Map<String, Root> roots = new HashMap<>();
    private final Map<String, Hider> hiders = new HashMap<>();

    private HigherLayers(Namespace own, Collection<String> keys) {
        this.own = own;
        this.keysByRoot = keys.stream().collect(Collectors.groupingBy(Namespace::rootOf, Collectors.toSet()));
    }

    /** Returns the highest layer or override that hides each of those keys, in the first view that has one. They need not be stored. */
    public static Map<String, Hider> hiders(
            List<Layers> views, State state, String namespace, Collection<String> keys) {
        HigherLayers search = new HigherLayers(state.namespace(namespace), keys);
        Set<LocalLayer> seenOverrides = new HashSet<>();
        Set<String> seenNames = new HashSet<>();
        for (Layers view : views) {
            int at = view.namespaces().indexOf(namespace);
            if (at < 0) {
                continue;
            }
            for (LocalLayer layer : view.overrides()) {
                if (seenOverrides.add(layer)) {
                    LocalLayer spelled = layer.spelledLike(List.of(keys));
                    search.add(spelled.namespace(), spelled::originOf);
                }
            }
            for (String name : view.namespaces().subList(0, at)) {
                if (seenNames.add(name)) {
                    search.add(state.namespace(name), key -> new Hider(Hider.Kind.LAYER, name));
                }
            }
        }
        return search.hiders;
    }

    /** @param origin names a key of the higher layer */
    private void add(Namespace higher, Function<String, Hider> origin) {
        Set<String> candidates = higher.size() < keysByRoot.size()
                ? higher.keys().stream().map(Namespace::rootOf).collect(Collectors.toSet())
                : keysByRoot.keySet();
        for (String root : candidates) {
            Set<String> keys = keysByRoot.getOrDefault(root, Set.of());
            List<String> above = keys.isEmpty() ? List.of() : higher.related(root);
            if (!above.isEmpty()) {
                roots.computeIfAbsent(root, first -> new Root(keys, own.related(root)))
                        .add(new HashSet<>(above), origin);
            }
        }
    }

    /** The keys of one root. They are many if a number follows it, as in {@code item.17.price}, so they are grouped only once. */
    private final class Root {

        private final Set<String> keys;
        private final Set<String> below;
        private final KeyGroups groups;
        private final Map<String, List<String>> unhiddenByGroup;

        Root(Set<String> keys, List<String> stored) {
            this.keys = keys;
            this.below = new HashSet<>(stored);
            below.addAll(keys);
            this.groups = KeyGroups.of(List.of(below));
            this.unhiddenByGroup =
                    keys.stream().collect(Collectors.groupingBy(groups::of, HashMap::new, Collectors.toList()));
        }

        void add(Set<String> above, Function<String, Hider> origin) {
            above.stream().filter(keys::contains).forEach(key -> hiders.putIfAbsent(key, origin.apply(key)));
            Hider first = origin.apply(Collections.min(above));
            if (hasOtherList(above)) {
                KeyGroups.hidden(above, below).stream()
                        .filter(keys::contains)
                        .forEach(key -> hiders.putIfAbsent(key, first));
                return;
            }
            for (String group : groups.taken(above, below)) {
                unhiddenByGroup.getOrDefault(group, List.of()).forEach(key -> hiders.putIfAbsent(key, first));
                unhiddenByGroup.remove(group);
            }
        }

        /** Such a list changes the groups. */
        private boolean hasOtherList(Set<String> above) {
            KeyGroups higher = KeyGroups.of(List.of(above));
            return above.stream().map(higher::of).anyMatch(group -> higher.isList(group) && !groups.isList(group));
        }
    }
}
