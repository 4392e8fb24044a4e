package dev.confab.internal.replica;

import dev.confab.internal.schema.Ascii;
import dev.confab.internal.state.KeyGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Matches environment variables with names of keys, stored or asked for. {@code RATE_LIMITS_API} arrives as {@code rate.limits.api}, and
 * each of its dots may part two names or two words of one name. So it means {@code rateLimits.api} too. Immutable.
 */
public final class VariableNames {

    private final SortedSet<String> variables;

    /** The variables by the letters of their first word, of their first two, and so on. */
    private final Map<String, List<String>> byLetters = new HashMap<>();

    VariableNames(Collection<String> variables) {
        this.variables = new TreeSet<>(variables);
        for (String variable : this.variables) {
            for (int end = next(variable, 0); end >= 0; end = next(variable, end)) {
                byLetters
                        .computeIfAbsent(letters(variable, end), absent -> new ArrayList<>())
                        .add(variable);
            }
        }
    }

    /** The variables that mean that key, or else those that mean a key below it. */
    List<String> of(String key, boolean isBelow) {
        List<String> similar = byLetters.get(letters(key, key.length()));
        return similar == null
                ? List.of()
                : similar.stream()
                        .filter(variable -> {
                            int end = match(key, variable);
                            return end >= 0 && (end < variable.length()) == isBelow;
                        })
                        .toList();
    }

    /** Whether that key can change what {@link #spelledLike} returns. */
    boolean concern(String key) {
        return byLetters.containsKey(letters(key, next(key, 0)));
    }

    /**
     * Returns the keys that each variable stands for. As far as a variable follows a stored key, it takes that key's spelling. It has
     * several keys only if it fits different ones equally far, such as {@code user.name} and {@code user-name}.
     *
     * @param layers the stored keys, the highest layer first
     */
    Map<String, List<String>> spelledLike(List<? extends Collection<String>> layers) {
        Map<String, Integer> reached = new HashMap<>();
        Map<String, Map<String, String>> byUniform = new HashMap<>();
        for (Collection<String> keys : layers) {
            for (String name : beginnings(keys)) {
                for (String variable : byLetters.getOrDefault(letters(name, name.length()), List.of())) {
                    int end = match(name, variable);
                    if (end > reached.getOrDefault(variable, 0)) {
                        reached.put(variable, end);
                        byUniform.put(variable, new LinkedHashMap<>());
                    }
                    Map<String, String> names = byUniform.get(variable);
                    if (names != null && end == reached.getOrDefault(variable, 0)) {
                        names.putIfAbsent(KeyGroups.uniform(name), name + variable.substring(end));
                    }
                }
            }
        }
        Map<String, List<String>> spelled = new LinkedHashMap<>();
        variables.forEach(variable -> spelled.put(
                variable,
                List.copyOf(
                        byUniform.getOrDefault(variable, Map.of("", variable)).values())));
        return spelled;
    }

    /** Those of the keys, and of what is above them, with whose letters a variable begins. */
    private SortedSet<String> beginnings(Collection<String> keys) {
        SortedSet<String> found = new TreeSet<>();
        for (String stored : keys) {
            String key = stored + "[0]"; // as an index, the variable of a first item replaces a list that is one text
            for (int end = next(key, 0); end >= 0 && byLetters.containsKey(letters(key, end)); end = next(key, end)) {
                found.add(key.substring(0, end));
            }
        }
        return found;
    }

    /** Where in the variable that name ends; -1 unless it begins with the name. */
    private static int match(String name, String variable) {
        int at = 0;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean isGap = at < variable.length() && isSeparator(variable.charAt(at));
            if (c == '.' || c == '[') {
                if (!variable.startsWith(".", at++)) {
                    return -1;
                }
            } else if (c == '-' || c == '_') {
                at += isGap ? 1 : 0;
            } else if (c != ']') {
                // HOSTS_1_1 is not hosts[11].
                at += isGap && i > 0 && !(Ascii.isDigit(c) && Ascii.isDigit(name.charAt(i - 1))) ? 1 : 0;
                if (at == variable.length() || variable.charAt(at++) != Character.toLowerCase(c)) {
                    return -1;
                }
            }
        }
        return at == variable.length() || variable.charAt(at) == '.' ? at : -1;
    }

    /** Where the first names of a variable's key end that have the letters of the other key; -1 if no names do. */
    public static int endOf(String key, String other) {
        String wanted = letters(other, other.length());
        int end = next(key, 0);
        while (end >= 0 && !letters(key, end).equals(wanted)) {
            end = next(key, end);
        }
        return end;
    }

    /** The end of the name that follows that index; -1 after the last one. */
    private static int next(String key, int from) {
        if (from >= key.length()) {
            return -1;
        }
        int at = key.charAt(from) == '[' ? Math.max(from, key.indexOf(']', from)) : from;
        do {
            at++;
        } while (at < key.length() && key.charAt(at) != '.' && key.charAt(at) != '[');
        return at;
    }

    private static String letters(String key, int end) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < end; i++) {
            if (!isSeparator(key.charAt(i))) {
                letters.append(Character.toLowerCase(key.charAt(i)));
            }
        }
        return letters.toString();
    }

    private static boolean isSeparator(char c) {
        return ".-_[]".indexOf(c) >= 0;
    }
}
