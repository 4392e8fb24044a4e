package dev.confab.internal.schema;

import dev.confab.internal.text.SecretNames;
import dev.confab.schema.CrossRule;
import dev.confab.schema.Relation;
import dev.confab.schema.ValueKind;
import dev.confab.schema.Violation;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Checks values against a {@link CrossRule}. Voters decide by this. Pure. */
final class CrossChecks {

    /** Two values are compared as the first of these kinds that accepts both. */
    private static final List<ValueKind> KINDS = List.of(ValueKind.DECIMAL, ValueKind.DURATION, ValueKind.SIZE);

    private CrossChecks() {}

    /** Adds a violation if both keys have a value, and the relation does not hold. */
    static void check(CrossRule rule, String namespace, UnaryOperator<@Nullable String> values, Violations into) {
        String left = values.apply(rule.left());
        String right = values.apply(rule.right());
        if (left != null && right != null && !holds(rule.relation(), left, right)) {
            into.add(new Violation(namespace, rule.left(), rule.target(), expected(rule), shown(rule, left, right)));
        }
    }

    /** Values without an order are neither smaller nor larger, and equal if they are the same text. */
    static boolean holds(Relation relation, String left, String right) {
        Integer compared = compared(left, right);
        if (compared == null) {
            return !relation.isOrder() && left.equals(right) == (relation == Relation.EQUAL);
        }
        return switch (relation) {
            case LESS -> compared < 0;
            case AT_MOST -> compared <= 0;
            case EQUAL -> compared == 0;
            case DIFFERENT -> compared != 0;
            case AT_LEAST -> compared >= 0;
            case GREATER -> compared > 0;
        };
    }

    /** The kinds as which that value can be compared. */
    static List<ValueKind> kindsOf(String value) {
        return KINDS.stream()
                .filter(kind -> Kinds.magnitude(kind, value) != null)
                .toList();
    }

    private static @Nullable Integer compared(String left, String right) {
        for (ValueKind kind : KINDS) {
            BigDecimal first = Kinds.magnitude(kind, left);
            BigDecimal second = first == null ? null : Kinds.magnitude(kind, right);
            if (first != null && second != null) {
                return first.compareTo(second);
            }
        }
        return null;
    }

    private static String expected(CrossRule rule) {
        String of = rule.relation().isOrder() ? ", both numbers, durations or sizes" : "";
        return rule.relation().sign() + " " + rule.right() + of;
    }

    private static String shown(CrossRule rule, String left, String right) {
        String both = '"' + Violation.abbreviated(left) + "\" and \"" + Violation.abbreviated(right) + '"';
        return Violation.hidden(rule.left(), SecretNames.isSecret(rule.right()), both);
    }
}
