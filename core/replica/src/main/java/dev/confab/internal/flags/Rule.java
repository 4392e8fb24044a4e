package dev.confab.internal.flags;

import java.util.List;
import java.util.function.Function;

/**
 * One rule of a flag. A value without a share has one of 100 %. Immutable.
 *
 * @param text as it was written
 * @param shares side by side from position 0
 * @param by the label that gives a subject its position
 */
record Rule(String text, List<Share> shares, String by, List<Condition> conditions) {

    /** The value of those whose position is at least {@code from}, and below {@code to}. */
    record Share(Token value, int from, int to) {

        /** Whether it is 100 %. No other share matches a subject without a position. */
        boolean isWhole() {
            return to - from == Positions.COUNT;
        }
    }

    boolean hasWholeShare() {
        return shares.stream().anyMatch(Share::isWhole);
    }

    boolean matchesEverybody() {
        return conditions.isEmpty() && hasWholeShare();
    }

    /** Returns this rule with the items of its lists. */
    Rule resolved(Function<Placeholder, List<String>> read) {
        List<Condition> all = conditions.stream()
                .map(condition -> condition instanceof Condition.Among among
                        ? new Condition.Among(
                                among.label(), among.isNegated(), among.items().resolved(read))
                        : condition)
                .toList();
        return new Rule(text, shares, by, all);
    }
}
