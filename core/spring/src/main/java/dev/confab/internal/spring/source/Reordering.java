package dev.confab.internal.spring.source;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the properties whose keys have changed places, so that only the beans with such a map are bound again. Pure. */
final class Reordering {

    private Reordering() {}

    /** Returns the names below which the keys that both lists have come in another order. */
    static Set<String> parents(List<String> before, List<String> after) {
        List<String> old =
                before.stream().filter(new HashSet<>(after)::contains).toList();
        List<String> now =
                after.stream().filter(new HashSet<>(before)::contains).toList();
        if (old.equals(now)) {
            return Set.of();
        }
        Map<String, List<String>> moved = byParent(now);
        byParent(old).forEach(moved::remove);
        return moved.keySet();
    }

    private static Map<String, List<String>> byParent(List<String> keys) {
        Map<String, List<String>> byParent = new HashMap<>();
        for (String key : keys) {
            for (int at = 0; at < key.length(); at++) {
                if (at == 0 || key.charAt(at) == '.' || key.charAt(at) == '[') {
                    byParent.computeIfAbsent(key.substring(0, at), absent -> new ArrayList<>())
                            .add(key);
                }
            }
        }
        return byParent;
    }
}
