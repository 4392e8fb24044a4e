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
import java.util.stream.Collectors;

/** Finds the keys of a namespace that the layers above it hide: by the same key, by another spelling, or by their own list. */
public final class HigherLayers {

    private HigherLayers() {}

    /** Returns the highest layer or override that hides each of those keys. They need not be stored. */
    public static Map<String, Hider> hiders(Layers layers, State state, String namespace, Collection<String> keys) {
        Map<String, Hider> hiders = new HashMap<>();
        int at = layers.namespaces().indexOf(namespace);
        if (at < 0 || (at == 0 && layers.overrides().isEmpty())) {
            return hiders;
        }
        Namespace own = state.namespace(namespace);
        Map<String, List<String>> byRoot = keys.stream().collect(Collectors.groupingBy(Namespace::rootOf));
        for (LocalLayer layer : layers.overrides()) {
            replacements(layer.namespace(), own, byRoot)
                    .forEach((key, by) -> hiders.putIfAbsent(key, layer.originOf(by)));
            if (layer.areVariables()) {
                addVariables(layer, keys, hiders);
            }
        }
        for (String name : layers.namespaces().subList(0, at)) {
            Hider layer = new Hider(Hider.Kind.LAYER, name);
            replacements(state.namespace(name), own, byRoot).keySet().forEach(key -> hiders.putIfAbsent(key, layer));
        }
        return hiders;
    }

    /** Maps each hidden key to a key of the higher layer that takes its place. */
    private static Map<String, String> replacements(Namespace higher, Namespace own, Map<String, List<String>> byRoot) {
        Map<String, String> replacements = new HashMap<>();
        byRoot.forEach((root, keys) -> {
            Set<String> above = new HashSet<>(higher.related(root));
            if (above.isEmpty()) {
                return;
            }
            Set<String> below = new HashSet<>(own.related(root));
            below.addAll(keys);
            Set<String> hidden = KeyGroups.hidden(above, below);
            String first = Collections.min(above);
            for (String key : keys) {
                if (above.contains(key) || hidden.contains(key)) {
                    replacements.put(key, above.contains(key) ? key : first);
                }
            }
        });
        return replacements;
    }

    /** A setting for {@code maxWait} also reads {@code MAX_WAIT}, whose key is {@code max.wait}. */
    private static void addVariables(LocalLayer layer, Collection<String> keys, Map<String, Hider> hiders) {
        for (String key : keys) {
            layer.namespace()
                    .spellings(KeyNames.asVariable(key))
                    .forEach(by -> hiders.putIfAbsent(key, layer.originOf(by)));
        }
    }
}
