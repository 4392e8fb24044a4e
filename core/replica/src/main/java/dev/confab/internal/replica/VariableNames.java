package dev.confab.internal.replica;

import dev.confab.internal.schema.Ascii;
import dev.confab.internal.state.KeyGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Matches environment variables with names of keys, stored or asked for. {@code RATE_LIMITS_API} arrives as {@code rate.limits.api}, and
 * each of its dots may separate two names or two words of one name. So it means {@code rateLimits.api} too. Immutable.
 */
public final class VariableNames {

    /** The keys that a variable has if stored names cover it up to that index. */
    private record Fit(int end, Map<String, String> byUniform) {}

    private final List<String> variables;

    /** The variables by the letters of their first word, of their first two, and so on. */
    private final Map<String, List<String>> byLetters = new HashMap<>();

    VariableNames(Collection<String> variables) {
        this.variables = variables.stream()
                .sorted(Comparator.comparingInt((String name) -> name.split("\\.", -1).length)
                        .thenComparing(name -> name))
                .toList();
        for (String variable : this.variables) {
            for (int end = next(variable, 0); end >= 0; end = next(variable, end)) {
                byLetters
                        .computeIfAbsent(letters(variable, end), absent -> new ArrayList<>())
                        .add(variable);
            }
        }
    }

    /** The variables that mean that key or, if {@code isBelow}, a key below it. */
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

    /**
     * Returns the names in a stored key with whose letters a variable begins: each section above it, with a dot at its end, and the key
     * itself.
     */
    List<String> namesIn(String key) {
        List<String> names = new ArrayList<>();
        for (int end = next(key, 0); end >= 0 && byLetters.containsKey(letters(key, end)); end = next(key, end)) {
            names.add(end < key.length() ? key.substring(0, end) + "." : key);
        }
        return names;
    }

    /**
     * Returns the keys that each variable stands for, the variables with the fewest dots first. As far as a variable follows a stored key,
     * it takes that key's spelling. It has several keys only if it fits different ones equally far, such as {@code user.name} and {@code
     * user-name}.
     *
     * @param stored the {@linkplain #namesIn names} of the stored keys, the highest layer first
     */
    Map<String, List<String>> spelledLike(Set<String> stored) {
        Map<String, Fit> fits = new HashMap<>();
        for (String name : stored) {
            if (name.endsWith(".")) {
                fit(name.substring(0, name.length() - 1), /* isSection= */ true, fits);
            } else {
                fit(name, /* isSection= */ false, fits);
                if (!stored.contains(
                        name + ".")) { // as an index, the variable of a first item replaces a list that is one text
                    fit(name + "[0]", /* isSection= */ true, fits);
                }
            }
        }
        Map<String, List<String>> spelled = new LinkedHashMap<>();
        for (String variable : variables) {
            Fit fit = fits.get(variable);
            spelled.put(
                    variable,
                    fit == null
                            ? List.of(variable)
                            : List.copyOf(fit.byUniform().values()));
        }
        return spelled;
    }

    private void fit(String name, boolean isSection, Map<String, Fit> fits) {
        for (String variable : byLetters.getOrDefault(letters(name, name.length()), List.of())) {
            int end = match(name, variable);
            if (end == variable.length() || (end >= 0 && isSection)) {
                Fit best = fits.merge(
                        variable, new Fit(end, new LinkedHashMap<>()), (old, own) -> own.end() > old.end() ? own : old);
                if (best.end() == end) {
                    best.byUniform().putIfAbsent(KeyGroups.uniform(name), name + variable.substring(end));
                }
            }
        }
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

    /** Returns the length of the first names of a variable's key that have the letters of the other key; -1 if none do. */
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
