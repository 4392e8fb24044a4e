package dev.confab.internal.statuspage;

import dev.confab.internal.state.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The namespaces whose name or one of whose keys contains a text. Values are never searched: hits would reveal hidden ones. Immutable.
 *
 * @param unsearched how many namespaces were matched by their name only, because their keys exceeded the limit
 */
record Search(List<String> found, int unsearched) {

    /** How many keys one search looks at. */
    static final int KEYS_MAX = 1_000_000;

    static Search of(List<String> names, Function<String, Namespace> namespaces, String text, int keysMax) {
        List<String> found = new ArrayList<>();
        int unsearched = 0;
        int keysLeft = keysMax;
        for (String name : names) {
            Namespace namespace = namespaces.apply(name);
            if (matches(name, text)) {
                found.add(name);
            } else if (namespace.size() > keysLeft) {
                unsearched++;
            } else {
                keysLeft -= namespace.size();
                if (count(namespace, text) > 0) {
                    found.add(name);
                }
            }
        }
        return new Search(List.copyOf(found), unsearched);
    }

    /** Counts the keys that contain the text. */
    static int count(Namespace namespace, String text) {
        if (text.isEmpty()) {
            return namespace.size();
        }
        AtomicInteger count = new AtomicInteger();
        namespace.values().forEachKey(key -> count.addAndGet(matches(key, text) ? 1 : 0));
        return count.get();
    }

    /** Whether the name contains the text, ignoring case. */
    static boolean matches(String name, String text) {
        return text.isEmpty() || name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
    }
}
