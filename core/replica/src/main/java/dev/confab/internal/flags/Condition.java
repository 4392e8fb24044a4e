package dev.confab.internal.flags;

import java.util.Arrays;
import java.util.Optional;

/** What a rule asks of one label of a subject. A subject without that label meets none. Immutable. */
sealed interface Condition {

    /** Does not allocate. */
    boolean isMetBy(SubjectTexts subject);

    /** One of the label's values is among the items; if negated, none is. */
    record Among(String label, boolean isNegated, Items items) implements Condition {

        @Override
        public boolean isMetBy(SubjectTexts subject) {
            SubjectTexts first = subject.find(label);
            for (SubjectTexts each = first; each != null; each = each.findNext(label)) {
                if (items.contains(each.value())) {
                    return !isNegated;
                }
            }
            return isNegated && first != null;
        }
    }

    /** One of the label's values is a number or a version, and its comparison with the bound holds. */
    record Compared(String label, Order order, Scale scale, String bound) implements Condition {

        @Override
        public boolean isMetBy(SubjectTexts subject) {
            for (SubjectTexts each = subject.find(label); each != null; each = each.findNext(label)) {
                if (scale.accepts(each.value()) && order.holds(scale.compare(each.value(), bound))) {
                    return true;
                }
            }
            return false;
        }
    }

    enum Order {
        BELOW("<"),
        AT_MOST("<="),
        ABOVE(">"),
        AT_LEAST(">=");

        private final String sign;

        Order(String sign) {
            this.sign = sign;
        }

        static Optional<Order> of(String sign) {
            return Arrays.stream(values())
                    .filter(order -> order.sign.equals(sign))
                    .findAny();
        }

        boolean holds(int comparison) {
            return switch (this) {
                case BELOW -> comparison < 0;
                case AT_MOST -> comparison <= 0;
                case ABOVE -> comparison > 0;
                case AT_LEAST -> comparison >= 0;
            };
        }
    }
}
