package dev.confab.benchmarks;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** One flag and the subjects who read it, alike for all products. The module {@code peers/flags} knows these by name. */
public enum FlagWorkload {
    LABEL("a rule with a label", 10),
    SHARE("a rule with a share", 10),
    NEW_SUBJECT("both rules, a new subject for each read", 19),
    IDS("10,000 ids in a rule", 50);

    static final int SUBJECTS = 1_024;

    private static final int LISTED = 10_000;
    private static final int PERCENT_TOLERANCE = 4;

    private final String description;
    private final int percentOn;

    FlagWorkload(String description, int percentOn) {
        this.description = description;
        this.percentOn = percentOn;
    }

    String description() {
        return description;
    }

    /** Half of them are {@linkplain #listed listed}. */
    static String[] ids() {
        return IntStream.range(0, SUBJECTS).mapToObj(i -> "user-" + i * 19).toArray(String[]::new);
    }

    static String[] tiers() {
        return IntStream.range(0, SUBJECTS)
                .mapToObj(i -> i % 10 == 0 ? "beta" : "free")
                .toArray(String[]::new);
    }

    static List<String> listed() {
        return IntStream.range(0, LISTED).mapToObj(i -> "user-" + i * 2).toList();
    }

    /** A product that has not understood its rules would answer with its default, and fast. */
    void check(IntPredicate isOn) {
        long percent = IntStream.range(0, SUBJECTS).filter(isOn).count() * 100 / SUBJECTS;
        if (Math.abs(percent - percentOn) > PERCENT_TOLERANCE) {
            throw new IllegalStateException(this + ": expected on for about " + percentOn + " %, found " + percent);
        }
    }
}
