package dev.confab.cli;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Finds the commands, options or flags that a mistyped one may mean. Picocli compares pairs of letters, and so misses {@code gte}. */
public final class Suggestions {

    private static final Map<String, String> SYNONYMS =
            Map.of("set", "put", "delete", "remove", "del", "remove", "rm", "remove", "log", "history", "ls", "get");

    private Suggestions() {}

    /** Returns a question to append to the error, or the empty text. */
    public static String of(String typed, Collection<String> names) {
        String word = typed.toLowerCase(Locale.ROOT);
        List<String> similar = names.stream()
                .filter(name -> name.equals(SYNONYMS.get(word))
                        || (word.length() > 2 && isSimilar(word, name.toLowerCase(Locale.ROOT))))
                .toList();
        return similar.isEmpty() ? "" : " (did you mean " + String.join(" or ", similar) + "?)";
    }

    private static boolean isSimilar(String word, String name) {
        return name.startsWith(word) || isOneTypoApart(word, name);
    }

    /** Whether they are equal once each has lost at most one letter: one is missing, extra, wrong or misplaced. */
    private static boolean isOneTypoApart(String word, String name) {
        if (Math.abs(word.length() - name.length()) > 1) {
            return false;
        }
        for (int i = 0; i <= word.length(); i++) {
            for (int j = 0; j <= name.length(); j++) {
                if (without(word, i).equals(without(name, j))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String without(String text, int index) {
        return new StringBuilder(text).delete(index, index + 1).toString();
    }
}
