package dev.confab.internal.api.plan;

import dev.confab.internal.state.KeyGroups;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares the temporary values and candidates of one namespace with its file. A list counts as a whole. Immutable. */
final class PendingKeys {

    private final Map<String, String> present;
    private final Map<String, String> wanted;
    private final KeyGroups groups;
    private final Map<String, Set<String>> keysByList = new HashMap<>();

    /** @param pending the keys that are temporary or have candidates */
    PendingKeys(Map<String, String> present, Map<String, String> wanted, Set<String> pending) {
        this.present = present;
        this.wanted = wanted;
        List<Set<String>> sources = List.of(present.keySet(), wanted.keySet(), pending);
        this.groups = KeyGroups.of(sources);
        sources.stream().flatMap(Collection::stream).forEach(key -> {
            String group = groups.of(key);
            if (groups.isList(group)) {
                keysByList.computeIfAbsent(group, any -> new HashSet<>()).add(key);
            }
        });
    }

    /** All keys of the list that the key is in, or else the key alone. */
    Set<String> withItsList(String key) {
        return keysByList.getOrDefault(groups.of(key), Set.of(key));
    }

    /** Whether the key and its list are as the file says after those changes; empty removes. */
    boolean matchesFileAfter(String key, Map<String, Optional<String>> changes) {
        return withItsList(key).stream()
                .allMatch(one -> changes.getOrDefault(one, Optional.ofNullable(present.get(one)))
                        .equals(Optional.ofNullable(wanted.get(one))));
    }
}
