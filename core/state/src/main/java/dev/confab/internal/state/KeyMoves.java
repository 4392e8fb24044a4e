package dev.confab.internal.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds and makes the moves between two orders of keys. Pure. */
public final class KeyMoves {

    private KeyMoves() {}

    /** Returns the fewest keys of both orders that must move to turn one into the other, in their new order. */
    public static Set<String> moved(List<String> before, List<String> after) {
        Set<String> moved = new LinkedHashSet<>(after);
        moved.retainAll(new HashSet<>(before));
        moved.removeAll(unmoved(before, after, key -> true));
        return moved;
    }

    /**
     * Returns the present order, with those keys at the places that they have in the model. A key that is there already does not move, and
     * neither does one that the model lacks.
     */
    public static List<String> placed(List<String> present, List<String> model, Collection<String> keys) {
        Set<String> named = new HashSet<>(keys);
        Set<String> anchors = unmoved(present, model, key -> !named.contains(key));
        Map<String, String> gapsNow = gaps(present, anchors);
        Map<String, String> gapsThen = gaps(model, anchors);
        Set<String> staying = unmoved(
                present,
                model,
                key -> anchors.contains(key)
                        || (named.contains(key) && Objects.equals(gapsNow.get(key), gapsThen.get(key))));
        named.removeIf(key -> staying.contains(key) || !gapsNow.containsKey(key) || !gapsThen.containsKey(key));

        Map<String, String> targets = gaps(model, staying);
        Map<String, List<String>> followers = new HashMap<>();
        model.stream()
                .filter(named::contains)
                .forEach(key -> followers
                        .computeIfAbsent(targets.get(key), any -> new ArrayList<>())
                        .add(key));
        List<String> placed = new ArrayList<>(followers.getOrDefault("", List.of()));
        present.stream().filter(key -> !named.contains(key)).forEach(key -> {
            placed.add(key);
            placed.addAll(followers.getOrDefault(key, List.of()));
        });
        return placed;
    }

    /** By key, the last anchor before it; the empty text, which is no key, before the first. */
    private static Map<String, String> gaps(List<String> order, Set<String> anchors) {
        Map<String, String> gaps = new HashMap<>();
        String last = "";
        for (String key : order) {
            gaps.put(key, last);
            last = anchors.contains(key) ? key : last;
        }
        return gaps;
    }

    /** The longest common subsequence of the keys that count, by patience sorting. */
    private static Set<String> unmoved(List<String> before, List<String> after, Predicate<String> counts) {
        record Link(String key, @Nullable Link previous) {}
        Map<String, Integer> ranks = new HashMap<>();
        before.stream().filter(counts).forEach(key -> ranks.put(key, ranks.size()));
        TreeMap<Integer, Link> ends = new TreeMap<>();
        for (String key : after) {
            Integer rank = ranks.get(key);
            if (rank != null) {
                Map.Entry<Integer, Link> lower = ends.lowerEntry(rank);
                ends.tailMap(rank, false).pollFirstEntry();
                ends.put(rank, new Link(key, lower == null ? null : lower.getValue()));
            }
        }
        Set<String> unmoved = new HashSet<>();
        for (Link link = ends.isEmpty() ? null : ends.lastEntry().getValue(); link != null; link = link.previous()) {
            unmoved.add(link.key());
        }
        return unmoved;
    }
}
