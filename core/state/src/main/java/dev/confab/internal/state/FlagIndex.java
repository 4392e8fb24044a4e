package dev.confab.internal.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Which flags name which lists, so that the write of any other key costs one lookup. States share an index until a flag names other
 * lists, and the first that is asked fills it. Thread-safe.
 */
public final class FlagIndex {

    private static final String PREFIX = "flags.";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:}]++)");

    private volatile @Nullable Map<String, Set<FlagKey>> byListRoot;

    /** Where a flag is stored. */
    public record FlagKey(String namespace, String key) {}

    FlagIndex() {}

    /** Whether the key begins with {@code flags.} in any spelling, and is no item of a list. */
    public static boolean isBelowFlags(String key) {
        return key.length() >= PREFIX.length()
                && "fF-_".indexOf(key.charAt(0)) >= 0 // every write asks, so most keys must cost nothing
                && !key.contains("[")
                && KeyGroups.uniform(key).startsWith(PREFIX);
    }

    /** Returns the flags of all namespaces that may name that key, or the list that it belongs to. */
    public static Set<FlagKey> flagsNaming(State state, String key) {
        FlagIndex index = state.stable().flagIndex();
        Map<String, Set<FlagKey>> known = index.byListRoot;
        if (known == null) {
            known = read(state.stable());
            index.byListRoot = known;
        }
        return known.isEmpty() ? Set.of() : known.getOrDefault(ListKeys.rootOf(key), Set.of());
    }

    FlagIndex after(State before, List<Change> changes) {
        for (Change change : changes) {
            if (isBelowFlags(change.key()) && namesOtherLists(before, change)) {
                return new FlagIndex();
            }
        }
        return this;
    }

    private static boolean namesOtherLists(State before, Change change) {
        String old = before.namespace(change.namespace()).value(change.key());
        return !listNames(old).equals(listNames(change.newValue()));
    }

    private static List<String> listNames(@Nullable String rules) {
        return rules == null
                ? List.of()
                : PLACEHOLDER
                        .matcher(rules)
                        .results()
                        .map(list -> list.group(1).strip())
                        .toList();
    }

    private static Map<String, Set<FlagKey>> read(State state) {
        Map<String, Set<FlagKey>> found = new HashMap<>();
        state.forEachNamespace((name, values) -> {
            if (!SystemNamespaces.isReserved(name)) {
                values.keysLike(PREFIX).values().stream()
                        .flatMap(List::stream)
                        .filter(FlagIndex::isBelowFlags)
                        .forEach(key -> add(new FlagKey(name, key), Objects.requireNonNull(values.value(key)), found));
            }
        });
        return found;
    }

    private static void add(FlagKey flag, String rules, Map<String, Set<FlagKey>> into) {
        for (String list : listNames(rules)) {
            into.computeIfAbsent(Namespace.rootOf(list), any -> new HashSet<>()).add(flag);
        }
    }
}
