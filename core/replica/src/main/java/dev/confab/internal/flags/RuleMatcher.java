package dev.confab.internal.flags;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One rule with its decoded values, in arrays, which a read goes through faster than lists. Immutable. */
final class RuleMatcher<T> {

    private final Condition[] conditions;
    private final Positions positions;
    private final String by;
    private final int[] ends;
    private final List<T> values;
    private final @Nullable T whole; // the value of a share of 100 %

    /** @param values one for each share */
    RuleMatcher(Rule rule, List<T> values, Positions positions) {
        this.conditions = rule.conditions().toArray(Condition[]::new);
        this.positions = positions;
        this.by = rule.by();
        this.ends = rule.shares().stream().mapToInt(Rule.Share::to).toArray();
        this.values = values;
        this.whole = IntStream.range(0, ends.length)
                .filter(i -> rule.shares().get(i).isWhole())
                .mapToObj(values::get)
                .findAny()
                .orElse(null);
    }

    /** Returns null if the rule does not match. Does not allocate. */
    @Nullable
    T valueFor(SubjectTexts subject) {
        for (Condition condition : conditions) {
            if (!condition.isMetBy(subject)) {
                return null;
            }
        }
        return whole != null ? whole : valueAt(positions.of(subject, by));
    }

    private @Nullable T valueAt(int position) {
        for (int i = 0; position != Positions.NONE && i < ends.length; i++) {
            if (position < ends[i]) {
                return values.get(i);
            }
        }
        return null;
    }
}
