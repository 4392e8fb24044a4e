package dev.confab.cli.ofrep;

import dev.confab.internal.flags.FlagText;
import dev.confab.internal.json.JsonObject;
import java.util.Collection;
import java.util.List;

/**
 * The flags that may be served. Immutable.
 *
 * @param patterns names, and prefixes that end with {@code *}. They are compared exactly: with the loose spelling of keys, {@code web-*}
 *     would match {@code webhook-target}
 */
record FlagSelection(List<String> patterns) {

    FlagSelection {
        patterns = List.copyOf(patterns);
        for (String pattern : patterns) {
            int star = pattern.indexOf('*');
            if (!FlagText.isName(pattern) || (star >= 0 && star < pattern.length() - 1)) {
                throw new IllegalArgumentException("expected names of flags without \"" + FlagText.PREFIX
                        + "\", or prefixes such as web.*, found " + JsonObject.quoted(pattern));
            }
        }
    }

    boolean includes(String name) {
        return patterns.stream().anyMatch(pattern -> matches(pattern, name));
    }

    /** Returns the patterns that match none of these names. */
    List<String> unmatchedBy(Collection<String> names) {
        return patterns.stream()
                .filter(pattern -> names.stream().noneMatch(name -> matches(pattern, name)))
                .toList();
    }

    private static boolean matches(String pattern, String name) {
        return pattern.endsWith("*") ? name.regionMatches(0, pattern, 0, pattern.length() - 1) : name.equals(pattern);
    }
}
