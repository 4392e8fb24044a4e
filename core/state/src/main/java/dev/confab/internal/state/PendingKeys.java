package dev.confab.internal.state;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares the temporary values and candidates of one namespace with its file. A list counts as a whole. Immutable. */
public final class PendingKeys {

    /** What the write of a file does to a temporary value. */
    public enum Fate {
        /** It stays, and the file has what its expiry restores. */
        RETURNS_TO_FILE,
        /** It stays, since the file has the temporary value itself. */
        LEAVES_FILE,
        REPLACED
    }

    private final Map<String, String> present;
    private final Map<String, String> wanted;
    private final KeyGroups groups;
    private final Map<String, Set<String>> keysByList = new HashMap<>();
    private final Set<String> takenGroups;

    /** @param pending the keys that are temporary or have candidates */
    public PendingKeys(Map<String, String> present, Map<String, String> wanted, Set<String> pending) {
        this.present = present;
        this.wanted = wanted;
        List<Set<String>> sources = List.of(present.keySet(), wanted.keySet(), pending);
        this.groups = KeyGroups.of(sources);
        this.takenGroups = groups.taken(wanted.keySet(), present.keySet());
        sources.stream().flatMap(Collection::stream).forEach(key -> {
            String group = groups.of(key);
            if (groups.isList(group)) {
                keysByList.computeIfAbsent(group, any -> new HashSet<>()).add(key);
            }
        });
    }

    /** All keys of the list that the key is in, or else the key alone. */
    public Set<String> withItsList(String key) {
        return keysByList.getOrDefault(groups.of(key), Set.of(key));
    }

    /** Whether a merge of the file writes that key, its list, or a new spelling of it. */
    public boolean isInFile(String key) {
        return wanted.containsKey(key) || takenGroups.contains(groups.of(key));
    }

    /** A list is temporary if one of its items is. A file that brings another spelling of the key replaces it. */
    public Fate fateOf(String key, Map<String, Optional<String>> restored) {
        if (!groups.isList(groups.of(key)) && !wanted.containsKey(key) && isInFile(key)) {
            return Fate.REPLACED;
        } else if (matchesFileAfter(key, restored)) {
            return Fate.RETURNS_TO_FILE;
        }
        return matchesFileAfter(key, Map.of()) ? Fate.LEAVES_FILE : Fate.REPLACED;
    }

    /** Whether the key and its list are as the file says after those changes; empty removes. */
    public boolean matchesFileAfter(String key, Map<String, Optional<String>> changes) {
        return withItsList(key).stream()
                .allMatch(one -> changes.getOrDefault(one, Optional.ofNullable(present.get(one)))
                        .equals(Optional.ofNullable(wanted.get(one))));
    }
}
