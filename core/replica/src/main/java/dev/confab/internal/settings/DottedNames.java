package dev.confab.internal.settings;

import dev.confab.internal.concurrent.Retry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds where the names of a map's entries end, if the entries have keys of their own. {@code peers.a.example.url} can be the entry
 * {@code a} with {@code example.url}, or {@code a.example} with {@code url}: the type of the entries decides. Used once.
 */
final class DottedNames {

    private final ComponentReader.Named map;
    private final ComponentTexts texts;
    private final List<KeyPath> paths = new ArrayList<>();
    private final Map<KeyPath, List<Integer>> readings = new HashMap<>();

    /** The keys of the entries that some key fits in one way only. */
    private final Set<String> entries = new HashSet<>();

    private DottedNames(ComponentReader.Named map, ComponentTexts texts) {
        this.map = map;
        this.texts = texts;
    }

    /** As {@link ComponentTexts#children}; a key whose entry cannot be told is a fault. */
    static Map<String, String> children(ComponentReader.Named map, String key, ComponentTexts texts) {
        DottedNames names = new DottedNames(map, texts);
        texts.below(key)
                .forEach(found -> names.read(KeyPath.of(found, texts.endOf(found, key), texts.isVariable(found))));
        Map<String, Integer> ends = new HashMap<>();
        for (KeyPath path : names.paths) {
            int parts = names.partsOfName(path);
            if (parts > 0) {
                ends.put(path.key(), path.endOf(parts));
            }
        }
        return texts.children(key, (found, at) -> ends.getOrDefault(found, -1));
    }

    private void read(KeyPath path) {
        if (path.size() == 0) {
            return;
        }
        List<Integer> fitting = path.namePartsMax(0) == 1 || map.element().fits(path, 1, false)
                ? List.of(1)
                : IntStream.rangeClosed(1, path.namePartsMax(0))
                        .filter(parts -> map.element().fits(path, parts, true) && isName(path, parts))
                        .boxed()
                        .toList();
        paths.add(path);
        readings.put(path, fitting);
        if (fitting.size() == 1) {
            entries.add(path.upTo(fitting.get(0)));
        }
    }

    private boolean isName(KeyPath path, int parts) {
        try {
            map.names().decode(path.name(parts));
            return true;
        } catch (Throwable e) { // whatever a decoder of the application throws
            Retry.rethrowShortage(e);
            return false;
        }
    }

    /** How many parts of the path are the name; 0 if the key adds no entry. */
    private int partsOfName(KeyPath path) {
        List<Integer> fitting = readings.getOrDefault(path, List.of());
        if (fitting.isEmpty()) {
            return partsOfNameOfUnknown(path);
        }
        if (fitting.size() > 1) {
            return refuse(path, fitting, "its dots can be read in several ways");
        }
        int parts = fitting.get(0);
        ComponentReader entry = map.element().unwrapped();
        for (int outer = 1; outer < parts; outer++) {
            if (!entries.contains(path.upTo(outer)) || entry instanceof ComponentReader.Scalar) {
                continue;
            }
            if (!(entry instanceof BoundType type)) {
                return refuse(path, fitting, "it lies within the entry " + path.name(outer));
            }
            if (type.hasNested(path, outer)) {
                return 0; // an unknown key of the outer entry's component
            }
        }
        return parts;
    }

    /** Keys that belong to no component are ignored, but must not make an entry of the beginning of a name. */
    private int partsOfNameOfUnknown(KeyPath path) {
        int partsMax = path.namePartsMax(0);
        if (IntStream.rangeClosed(1, partsMax).anyMatch(parts -> entries.contains(path.upTo(parts)))) {
            return 0;
        }
        if (partsMax == path.size() && "".equals(texts.stripped(path.key())) && isName(path, partsMax)) {
            // Files bring an entry without keys as an empty text, and an empty part of an entry too.
            return map.element().unwrapped() instanceof BoundType type && type.hasNested(path, 1) ? 1 : partsMax;
        }
        int likely = Math.min(partsMax, path.size() - 1);
        return likely == 1 ? 1 : refuse(path, List.of(likely), "no reading of its dots fits the type of the entries");
    }

    private int refuse(KeyPath path, Collection<Integer> suggested, String why) {
        String examples = suggested.stream().limit(2).map(path::withBrackets).collect(Collectors.joining(" or "));
        String expected = path.isVariable() ? "with __ between its words" : "in brackets, such as " + examples;
        texts.fault(path.key(), "expected the name of the entry " + expected + ": " + why);
        return 0;
    }
}
