package dev.confab.benchmarks.rivals;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The application's configuration: a size, which changes, and a map with the other keys. Immutable. */
record Values(int size) {

    static final int KEYS = 200;
    static final String SIZE_KEY = "orders.size";
    static final Values FIRST = new Values(1);

    private static final Map<String, String> OTHERS = IntStream.range(1, KEYS)
            .boxed()
            .collect(Collectors.toUnmodifiableMap(i -> "key" + i, i -> "an ordinary value, number " + i));

    Values next() {
        return new Values(size + 1);
    }

    Map<String, String> byKey() {
        Map<String, String> all = new TreeMap<>(Map.of(SIZE_KEY, Integer.toString(size)));
        OTHERS.forEach((key, value) -> all.put("orders.values." + key, value));
        return all;
    }

    String get(String key) {
        return Objects.requireNonNull(byKey().get(key));
    }

    String properties() {
        return byKey().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining("\n"));
    }

    /** Whether a bean with that size and that hash code of its map has exactly these values. */
    boolean matches(long beanSize, long mapHashCode) {
        return beanSize == size && mapHashCode == OTHERS.hashCode();
    }
}
