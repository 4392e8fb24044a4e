package dev.confab.internal.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists names in a message, which stays short however many there are. */
public final class NameList {

    private static final int NAMES_MAX = 5;

    private NameList() {}

    /** Returns the first few, and the number of the others. */
    public static String of(Collection<String> names) {
        return of(names, NAMES_MAX);
    }

    public static String of(Collection<String> names, int namesMax) {
        String more = names.size() > namesMax ? " and " + (names.size() - namesMax) + " more" : "";
        return names.stream().limit(namesMax).collect(Collectors.joining(", ", "", more));
    }
}
