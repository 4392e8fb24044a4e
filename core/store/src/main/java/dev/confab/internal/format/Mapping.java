package dev.confab.internal.format;

import java.util.LinkedHashMap;
import java.util.Map;

/** Names and what stands under them, in order, and where it starts. */
public record Mapping(Map<String, Tree> entries, Position at) implements Tree {
    /** Returns it as maps, lists and texts. */
    public Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        entries().forEach((key, tree) -> map.put(key, plain(tree)));
        return map;
    }

    private static Object plain(Tree tree) {
        if (tree instanceof Sequence sequence) {
            return sequence.elements().stream().map(Mapping::plain).toList();
        }
        return tree instanceof Scalar scalar ? scalar.text() : ((Mapping) tree).toMap();
    }
}
