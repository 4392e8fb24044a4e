package dev.confab.internal.format;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Undoes what {@link Flattener} does: flat keys become maps within maps, and lists where the indices are dense. What cannot nest
 * keeps a flat name in the nearest map that can hold it: {@code a} beside {@code a.b}, a list with gaps, a key of another shape,
 * a key that is apart from its siblings.
 */
public final class Unflattener {

    /** A key, and its steps: one if it cannot nest. */
    private record Entry(String key, List<KeySegment> path, boolean nests) {
        static Entry of(String key) {
            return KeySegment.path(key)
                    .map(path -> new Entry(key, path, true))
                    .orElseGet(() -> new Entry(key, List.of(KeySegment.named(key)), false));
        }
    }

    /** Neighbouring keys with one prefix: the key that is that prefix, or those that go on. */
    private record Branch(
            KeySegment segment, String prefix, @Nullable String value, List<Branch> children) {}

    private static final Comparator<Entry> SORTED = Comparator.comparing(Entry::nests)
            .thenComparing(entry -> entry.path().toArray(KeySegment[]::new), Arrays::compare);

    private final Map<String, String> values;

    private Unflattener(Map<String, String> values) {
        this.values = values;
    }

    /** Keeps the order of the map. A naturally sorted one is sorted step by step instead, so that all siblings meet. */
    public static Map<String, Object> nest(Map<String, String> map) {
        List<Entry> entries = new ArrayList<>();
        map.keySet().forEach(key -> entries.add(Entry.of(key)));
        if (map instanceof SortedMap<String, String> sorted && sorted.comparator() == null) {
            entries.sort(SORTED);
        }
        List<Branch> roots = new ArrayList<>();
        entries.forEach(entry -> add(roots, entry, map.get(entry.key())));
        return new Unflattener(map).mapping(roots);
    }

    private static void add(List<Branch> roots, Entry entry, @Nullable String value) {
        List<Branch> siblings = roots;
        String prefix = "";
        for (int step = 0; step < entry.path().size(); step++) {
            KeySegment segment = entry.path().get(step);
            prefix = step == 0 ? segment.name() : prefix + segment.suffix();
            boolean isLeaf = step == entry.path().size() - 1;
            Branch last = siblings.isEmpty() ? null : siblings.get(siblings.size() - 1);
            if (isLeaf
                    || last == null
                    || last.value() != null
                    || !last.segment().equals(segment)) {
                last = new Branch(segment, prefix, isLeaf ? value : null, new ArrayList<>());
                siblings.add(last);
            }
            siblings = last.children();
        }
    }

    private Map<String, Object> mapping(List<Branch> branches) {
        Map<String, Object> entries = new LinkedHashMap<>();
        branches.forEach(branch -> put(entries, branch.segment().name(), branch));
        return entries;
    }

    private void put(Map<String, Object> entries, String name, Branch branch) {
        Optional<Object> tree = entries.containsKey(name) ? Optional.empty() : tree(branch);
        if (tree.isPresent()) {
            entries.put(name, tree.get());
        } else {
            branch.children()
                    .forEach(child -> put(entries, name + child.segment().suffix(), child));
        }
    }

    /** The branch as one text, map or list; empty if its prefix has a value too, or it has names beside indices, or a list with gaps. */
    private Optional<Object> tree(Branch branch) {
        if (branch.value() != null) {
            return Optional.of(branch.value());
        }
        if (values.containsKey(branch.prefix())) {
            return Optional.empty();
        }
        return branch.children().stream().noneMatch(child -> child.segment().isIndex())
                ? Optional.of(mapping(branch.children()))
                : sequence(branch);
    }

    private Optional<Object> sequence(Branch branch) {
        List<Object> elements = new ArrayList<>();
        for (Branch child : branch.children()) {
            Optional<Object> element = tree(child);
            if (element.isEmpty() || child.segment().index() != elements.size()) {
                return Optional.empty();
            }
            elements.add(element.get());
        }
        return Optional.of(elements);
    }
}
