package dev.confab.internal.flags;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * What follows {@code =} or {@code !=}. Immutable.
 *
 * @param texts a {@link HashSet}, which stays fast if somebody chooses texts with equal hash codes
 * @param prefixes of the items that end with a star
 * @param lists not yet read
 */
record Items(Set<String> texts, List<String> prefixes, List<String> suffixes, List<Placeholder> lists) {

    /** Returns these items with those of the lists, which are all literal. */
    Items resolved(Function<Placeholder, List<String>> read) {
        if (lists.isEmpty()) {
            return this;
        }
        Set<String> all = new HashSet<>(texts);
        // A stray comma must not match everybody whose id is empty.
        lists.forEach(list ->
                read.apply(list).stream().filter(item -> !item.isEmpty()).forEach(all::add));
        return new Items(all, prefixes, suffixes, List.of());
    }

    /** Does not allocate, hence no iterators. */
    boolean contains(String text) {
        for (int i = 0; i < prefixes.size(); i++) {
            if (text.startsWith(prefixes.get(i))) {
                return true;
            }
        }
        for (int i = 0; i < suffixes.size(); i++) {
            if (text.endsWith(suffixes.get(i))) {
                return true;
            }
        }
        return texts.contains(text);
    }
}
