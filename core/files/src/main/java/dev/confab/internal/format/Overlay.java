package dev.confab.internal.format;

import dev.confab.internal.state.KeyGroups;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Lays documents over each other, the lowest first: of a list, and of the spellings of a key, the highest one supplies all. Confined to one thread. */
final class Overlay {

    private final SourceText source;
    private final KeyGroups groups;
    private final Map<String, Scalar> values = new LinkedHashMap<>();
    private final Map<String, Set<String>> keysByGroup = new HashMap<>();

    private Overlay(SourceText source, List<Map<String, Scalar>> documents) {
        this.source = source;
        this.groups = KeyGroups.of(documents.stream().map(Map::keySet).toList());
    }

    static Map<String, Scalar> of(SourceText source, List<Map<String, Scalar>> documents) {
        if (documents.size() == 1) {
            return documents.get(0);
        }
        Overlay overlay = new Overlay(source, documents);
        documents.forEach(overlay::lay);
        return overlay.values;
    }

    private void lay(Map<String, Scalar> document) {
        groups.withoutFirst(document.keySet()).forEach((list, key) -> {
            if (keysByGroup.containsKey(list)) {
                throw source.failure(
                        Objects.requireNonNull(document.get(key)).at(),
                        "expected the first element of the list as well, which replaces that of the document above, found "
                                + key);
            }
        });
        for (String group : groups.taken(document.keySet(), values.keySet())) {
            Collection<String> below = keysByGroup.getOrDefault(group, Set.of());
            below.stream().filter(key -> !document.containsKey(key)).forEach(values::remove);
            keysByGroup.remove(group);
        }
        document.forEach((key, value) -> {
            values.put(key, value);
            keysByGroup
                    .computeIfAbsent(groups.of(key), any -> new LinkedHashSet<>())
                    .add(key);
        });
    }
}
