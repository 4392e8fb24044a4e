package dev.confab.internal.schema;

import dev.confab.schema.CrossRule;
import dev.confab.schema.Relation;
import dev.confab.schema.ValueKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Some values that the comparisons of a schema may hold a key's value against, reduced to those that decide. Immutable. */
public final class ComparedValues {

    private final List<Side> sides = new ArrayList<>();

    /** The values of a comparison's other key. */
    private record Side(Relation relation, boolean isLeft, Set<String> values) {

        boolean allows(String own) {
            return values.stream()
                    .allMatch(other ->
                            isLeft ? CrossChecks.holds(relation, other, own) : CrossChecks.holds(relation, own, other));
        }
    }

    /** Asks for the values of each key that is compared with that one, by its {@linkplain Spellings#folded folded} form. */
    public ComparedValues(Schema schema, String key, Function<String, List<String>> valuesByFolded) {
        String folded = Spellings.folded(key);
        for (CrossRule rule : schema.comparisonsOf(folded)) {
            String left = Spellings.folded(rule.left());
            String right = Spellings.folded(rule.right());
            if (left.equals(folded)) {
                add(rule.relation(), false, valuesByFolded.apply(right));
            }
            if (right.equals(folded)) {
                add(rule.relation(), true, valuesByFolded.apply(left));
            }
        }
    }

    private void add(Relation relation, boolean isLeft, List<String> values) {
        if (!values.isEmpty()) {
            sides.add(new Side(relation, isLeft, relation.isOrder() ? extremes(values) : Set.copyOf(values)));
        }
    }

    /** Values that the same kinds accept are all compared as the same kind, so the least and the greatest of each kind stand for them. */
    private static Set<String> extremes(List<String> values) {
        Set<String> extremes = new LinkedHashSet<>();
        values.stream().collect(Collectors.groupingBy(CrossChecks::kindsOf)).forEach((kinds, alike) -> {
            extremes.add(alike.get(0)); // also stands for those without an order
            for (ValueKind kind : kinds) {
                Comparator<String> order =
                        Comparator.comparing(value -> Objects.requireNonNull(Kinds.magnitude(kind, value)));
                extremes.add(alike.stream().min(order).orElseThrow());
                extremes.add(alike.stream().max(order).orElseThrow());
            }
        });
        return extremes;
    }

    public boolean isEmpty() {
        return sides.isEmpty();
    }

    /** Whether that value of the key keeps its comparisons with each of these values. */
    public boolean allows(String value) {
        return sides.stream().allMatch(side -> side.allows(value));
    }
}
