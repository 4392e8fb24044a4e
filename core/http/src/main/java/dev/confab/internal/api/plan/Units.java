package dev.confab.internal.api.plan;

import dev.confab.internal.state.KeyGroups;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Splits the keys of one namespace into what a plan decides on together: a list, or any other key alone. Immutable. */
final class Units {

    private final Map<String, String> present;
    private final Map<String, String> wanted;
    private final KeyGroups groups;
    private final Map<String, Set<String>> keysByList = new HashMap<>();

    /** @param pending the keys that are temporary or have candidates */
    Units(Map<String, String> present, Map<String, String> wanted, Collection<String> pending) {
        this.present = present;
        this.wanted = wanted;
        List<Collection<String>> sources = List.of(present.keySet(), wanted.keySet(), pending);
        this.groups = KeyGroups.of(sources);
        sources.stream().flatMap(Collection::stream).forEach(key -> {
            String group = groups.of(key);
            if (groups.isList(group)) {
                keysByList.computeIfAbsent(group, any -> new HashSet<>()).add(key);
            }
        });
    }

    /** The keys that belong together with that one, and it. */
    Set<String> of(String key) {
        return keysByList.getOrDefault(groups.of(key), Set.of(key));
    }

    /** Whether the unit of that key is as the files say once those changes have come; empty removes. */
    boolean isWantedAfter(String key, Map<String, Optional<String>> changes) {
        return of(key).stream()
                .allMatch(one -> changes.getOrDefault(one, Optional.ofNullable(present.get(one)))
                        .equals(Optional.ofNullable(wanted.get(one))));
    }
}
