package dev.confab.internal.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The keys of a table that may mean the same as others, by what they have in common: their root. Most keys are their own root and are
 * not entered, for a table finds them by it. Immutable.
 */
record RelatedKeys(UnaryOperator<String> rootOf, PersistentMap<List<String>> byRoot) {

    static final RelatedKeys NONE = new RelatedKeys(RelatedKeys::root, PersistentMap.empty());

    static RelatedKeys of(EntryTable table, UnaryOperator<String> rootOf) {
        return new RelatedKeys(rootOf, PersistentMap.empty()).afterEach(table::forEachKey);
    }

    /** The root that all keys of a group have: the {@linkplain KeyGroups#uniform uniform} form up to its first number. */
    static String root(String key) {
        return rootOfUniform(KeyGroups.uniform(key));
    }

    static String rootOfUniform(String uniform) {
        for (int dot = uniform.indexOf('.'); dot >= 0; dot = uniform.indexOf('.', dot + 1)) {
            if (dot + 1 < uniform.length() && uniform.charAt(dot + 1) >= '0' && uniform.charAt(dot + 1) <= '9') {
                return uniform.substring(0, dot);
            }
        }
        return uniform;
    }

    /** The keys of that root, sorted, but for the one that is spelled like it. */
    List<String> of(String root) {
        List<String> keys = byRoot.get(root);
        return keys == null ? List.of() : keys;
    }

    void forEachRoot(Consumer<? super String> action) {
        byRoot.forEach((root, keys) -> action.accept(root));
    }

    /** What is so when those keys have come or gone. */
    RelatedKeys after(Set<String> cameOrWent) {
        return afterEach(cameOrWent::forEach);
    }

    private RelatedKeys afterEach(Consumer<Consumer<String>> cameOrWent) {
        Map<String, Set<String>> changed = new HashMap<>();
        cameOrWent.accept(key -> {
            String root = rootOf.apply(key);
            if (!root.equals(key)) {
                changed.computeIfAbsent(root, absent -> new TreeSet<>()).add(key);
            }
        });
        if (changed.isEmpty()) {
            return this;
        }
        PersistentMap.Edit<List<String>> next = byRoot.edit();
        changed.forEach((root, toggled) -> {
            List<String> keys = toggled(of(root), toggled);
            if (keys.isEmpty()) {
                next.remove(root);
            } else {
                next.put(root, keys);
            }
        });
        return new RelatedKeys(rootOf, next.build());
    }

    /** Copies whole runs of the sorted keys, so that one more key in a long list costs little. */
    private static List<String> toggled(List<String> sorted, Set<String> cameOrWent) {
        List<String> keys = new ArrayList<>(sorted.size() + cameOrWent.size());
        int from = 0;
        for (String key : cameOrWent) {
            int found = Collections.binarySearch(sorted, key);
            int at = found < 0 ? -found - 1 : found;
            keys.addAll(sorted.subList(from, at));
            if (found < 0) {
                keys.add(key);
            }
            from = found < 0 ? at : at + 1;
        }
        keys.addAll(sorted.subList(from, sorted.size()));
        return List.copyOf(keys);
    }
}
