package dev.confab;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Random values for a {@link RandomShape}, and the spellings of their keys. A path has a component, an index or an entry at each step. */
final class RandomKeys {

    /** The name of an entry of a map. */
    record Entry(String name) {}

    private static final List<String> ENTRIES = List.of("api", "eu-west", "US");

    private final Random random;
    private int lastValue;

    RandomKeys(Random random) {
        this.random = random;
    }

    static List<Object> child(List<Object> path, Object step) {
        return Stream.concat(path.stream(), Stream.of(step)).toList();
    }

    /** The values of one source. Only a layer has empty texts. */
    Map<List<Object>, String> values(RandomShape shape, boolean isLayer) {
        Map<List<Object>, String> values = new LinkedHashMap<>();
        fill(shape, List.of(), isLayer, values);
        return values;
    }

    /** Adds at least one value. */
    private void fill(RandomShape shape, List<Object> path, boolean isLayer, Map<List<Object>, String> values) {
        boolean isEmpty = isLayer && random.nextInt(4) == 0 && path.stream().noneMatch(Integer.class::isInstance);
        switch (shape.kind()) {
            case TEXT -> values.put(path, nextValue());
            case RECORD ->
                some(List.copyOf(shape.components().keySet()))
                        .forEach(name -> fill(shape.components().get(name), child(path, name), isLayer, values));
            case OPTIONAL, LIST, MAP -> {
                if (isEmpty) {
                    values.put(path, "");
                    // Spring Boot does not get the empty text, and needs a value to find what is around it.
                    values.put(child(path.subList(0, path.size() - 1), RandomShape.ID), nextValue());
                } else if (shape.kind() == RandomShape.Kind.OPTIONAL) {
                    fill(shape.element(), path, isLayer, values);
                } else if (shape.kind() == RandomShape.Kind.MAP) {
                    some(ENTRIES).forEach(name -> fill(shape.element(), child(path, new Entry(name)), isLayer, values));
                } else if (shape.element().kind() == RandomShape.Kind.TEXT && random.nextBoolean()) {
                    values.put(path, nextValue() + "," + nextValue());
                } else {
                    for (int index = 0, size = 1 + random.nextInt(3); index < size; index++) {
                        fill(shape.element(), child(path, index), isLayer, values);
                    }
                }
            }
        }
    }

    private List<String> some(List<String> all) {
        List<String> chosen = new ArrayList<>(all);
        String kept = all.get(random.nextInt(all.size()));
        chosen.removeIf(name -> !name.equals(kept) && random.nextBoolean());
        return chosen;
    }

    private String nextValue() {
        return "v" + ++lastValue;
    }

    /** A key, with each component in a random spelling. */
    String key(List<Object> path) {
        return key(path, random.nextLong());
    }

    /** With one style, a name is always spelled alike, as the names of sections are in a file. */
    static String key(List<Object> path, long style) {
        StringBuilder key = new StringBuilder("shop");
        for (Object step : path) {
            if (step instanceof String words) {
                List<String> spellings = List.of(
                        RandomShape.camel(words),
                        words.replace(' ', '-'),
                        words.replace(' ', '_'),
                        words.replace(" ", ""));
                key.append('.')
                        .append(spellings.get(new Random(style + 7_919L * words.hashCode()).nextInt(spellings.size())));
            } else {
                key.append(step instanceof Entry entry ? "." + entry.name() : "[" + step + "]");
            }
        }
        return key.toString();
    }

    /** A variable. Spring Boot gets it without a mark between the words of a name. */
    String variable(List<Object> path, boolean isForSpring) {
        StringBuilder variable = new StringBuilder("SHOP");
        // If no layer has an entry, only two underscores say that a word belongs to its name.
        for (int at = 0; at < path.size(); at++) {
            Object step = path.get(at);
            String name = step instanceof Entry entry ? entry.name().replace('-', ' ') : step.toString();
            String gap = isForSpring
                    ? ""
                    : step instanceof Entry
                            ? (at == path.size() - 1 ? "_" : "__")
                            : List.of("_", "_", "__", "").get(random.nextInt(4));
            variable.append('_').append(name.replace(" ", gap));
        }
        return variable.toString().toUpperCase(Locale.ROOT);
    }
}
