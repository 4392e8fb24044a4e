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
    private final Map<String, Optional<String>> restored;
    private final Map<String, Optional<String>> promoted;
    private final KeyGroups groups;
    private final Map<String, Set<String>> keysByList = new HashMap<>();

    /** The last two have what expiries and promotions would bring; empty for a removal. */
    PendingKeys(
            Map<String, String> present,
            Map<String, String> wanted,
            Map<String, Optional<String>> restored,
            Map<String, Optional<String>> promoted) {
        this.present = present;
        this.wanted = wanted;
        this.restored = restored;
        this.promoted = promoted;
        List<Set<String>> sources = List.of(present.keySet(), wanted.keySet(), restored.keySet(), promoted.keySet());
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

    boolean matchesFileAfterExpiry(String key) {
        return matchesFileAfter(key, restored);
    }

    boolean matchesFileAfterPromotion(String key) {
        return matchesFileAfter(key, promoted);
    }

    private boolean matchesFileAfter(String key, Map<String, Optional<String>> changes) {
        return withItsList(key).stream()
                .allMatch(one -> changes.getOrDefault(one, Optional.ofNullable(present.get(one)))
                        .equals(Optional.ofNullable(wanted.get(one))));
    }
}
