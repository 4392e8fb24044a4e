package dev.confab.internal.settings;

import dev.confab.settings.Origin;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Stream;

/** What came of making a setting's value out of the values that count. */
sealed interface Resolution<T> {

    /**
     * Which keys were looked at, whether they exist or not, and below which others. In {@linkplain dev.confab.internal.state.KeyGroups#uniform
     * uniform} form. Immutable.
     *
     * @param fragments those of the keys that may be parts of a secret
     * @param aliases those of the keys that are only second names for others
     */
    record Asked(Set<String> keys, Set<String> prefixes, Set<String> fragments, Set<String> aliases) {

        static final Asked NOTHING = new Asked(Set.of(), Set.of(), Set.of(), Set.of());

        public Asked {
            keys = Set.copyOf(keys);
            prefixes = Set.copyOf(prefixes);
            fragments = Set.copyOf(fragments);
            aliases = Set.copyOf(aliases);
        }

        /** The keys that may be shown to others. */
        Stream<String> publicKeys() {
            return keys.stream().filter(key -> !fragments.contains(key));
        }

        /** Whether one of those uniform keys was looked at, or is below one that was. */
        boolean includesAny(NavigableSet<String> others) {
            return !others.isEmpty()
                    && (keys.stream().anyMatch(others::contains)
                            || prefixes.stream().anyMatch(prefix -> hasBelow(others, prefix)));
        }

        private static boolean hasBelow(NavigableSet<String> keys, String prefix) {
            return prefix.isEmpty()
                    || hasPrefix(keys, prefix)
                    || hasPrefix(keys, prefix.substring(0, prefix.length() - 1) + "[");
        }

        private static boolean hasPrefix(NavigableSet<String> keys, String prefix) {
            String next = keys.ceiling(prefix);
            return next != null && next.startsWith(prefix);
        }

        Asked and(Asked more) {
            if (keys.containsAll(more.keys)
                    && prefixes.containsAll(more.prefixes)
                    && fragments.containsAll(more.fragments)
                    && aliases.containsAll(more.aliases)) {
                return this;
            }
            return new Asked(
                    union(keys, more.keys),
                    union(prefixes, more.prefixes),
                    union(fragments, more.fragments),
                    union(aliases, more.aliases));
        }

        private static Set<String> union(Set<String> one, Set<String> other) {
            Set<String> both = new HashSet<>(one);
            both.addAll(other);
            return both;
        }
    }

    /** There is a value. */
    record Made<T>(T value, Origin origin) implements Resolution<T> {}

    /** Nobody has set it. */
    record Unset<T>() implements Resolution<T> {}

    /**
     * It cannot be made.
     *
     * @param spoilt the keys without which, and without what is below them, it might be
     */
    record Failed<T>(List<BindingError> faults, Set<String> spoilt) implements Resolution<T> {
        public Failed {
            faults = List.copyOf(faults);
            spoilt = Set.copyOf(spoilt);
        }
    }
}
