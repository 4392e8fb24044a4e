package dev.confab.internal.api;

import dev.confab.internal.json.Json;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The part of a list that a call asks for with {@code after} and {@code pageBytes}, in the list's order. Pages are cut by id, so an item
 * that moves within the list between two calls is neither missed nor repeated.
 *
 * @param next the {@code after} of the next page, if there is one
 */
record IdPage<T extends Record>(List<T> items, Optional<String> next) {

    static <T extends Record> IdPage<T> of(Call call, List<T> all, Function<T, String> id) {
        if (call.pageBytes() == Long.MAX_VALUE && call.query().find("after").isEmpty()) {
            return new IdPage<>(all, Optional.empty());
        }
        NavigableMap<String, T> byId = new TreeMap<>();
        all.forEach(item -> byId.put(id.apply(item), item));
        Iterator<T> rest = byId.tailMap(call.query().find("after").orElse(""), false)
                .values()
                .iterator();
        TreeSet<String> ids = new TreeSet<>();
        for (long bytesLeft = call.pageBytes(); rest.hasNext() && bytesLeft >= 0; ) {
            T item = rest.next();
            ids.add(id.apply(item));
            bytesLeft -= Json.utf8Bytes(item);
        }
        return new IdPage<>(
                all.stream().filter(item -> ids.contains(id.apply(item))).toList(),
                rest.hasNext() ? Optional.of(ids.last()) : Optional.empty());
    }
}
