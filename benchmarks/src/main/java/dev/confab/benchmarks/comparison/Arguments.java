package dev.confab.benchmarks.comparison;

import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Reads the words of a command line. A bad one is an {@link IllegalArgumentException}. */
public final class Arguments {

    private Arguments() {}

    public static String value(String option, Deque<String> words) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("expected a value after " + option);
        }
        return words.remove();
    }

    public static int number(String text) {
        if (!text.matches("[1-9]\\d{0,2}") || Integer.parseInt(text) > 200) {
            throw new IllegalArgumentException("expected a number from 1 to 200, found " + text);
        }
        return Integer.parseInt(text);
    }

    /** Adds what the word names, with hyphens for spaces. Returns whether it names anything. */
    public static <T> boolean choose(String word, T[] all, Set<T> chosen) {
        List<T> named = Arrays.stream(all)
                .filter(each -> each.toString().replace(' ', '-').equalsIgnoreCase(word))
                .toList();
        chosen.addAll(named);
        return !named.isEmpty();
    }

    public static <T> List<T> orAll(Set<T> chosen, T[] all) {
        return chosen.isEmpty() ? List.of(all) : List.copyOf(chosen);
    }
}
