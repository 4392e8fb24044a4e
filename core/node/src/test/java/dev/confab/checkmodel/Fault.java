package dev.confab.checkmodel;

/**
 * Something that is wrong in one state. Immutable.
 *
 * @param subject a key, a rule, or the id of a schedule
 * @param values those that have the fault
 */
record Fault(Kind kind, String namespace, String subject, String values) {

    enum Kind {
        BROKEN_LIST,
        /** A sealed text that no reader can decrypt. */
        UNREADABLE,
        DROPPED_SCHEDULE,
        /** A schedule gives a flag another type, or a mistake. */
        SCHEDULED_FLAG,
        /** The same, compared with the text that a parent has by then. */
        SCHEDULED_OVERRIDE,
        /** A value breaks the rule of its own namespace. */
        OWN_RULE,
        /** The value or the rule comes from a parent. */
        INHERITED_RULE
    }

    /**
     * Whether its schedule had a fault already, or is dropped for a list that was broken anyway. A schedule that was going to be dropped
     * also counts as the cause of a later broken list or rule.
     */
    boolean followsFrom(Fault earlier) {
        boolean isConsequence = switch (kind) {
            case DROPPED_SCHEDULE -> earlier.kind == Kind.BROKEN_LIST;
            case BROKEN_LIST, OWN_RULE -> earlier.kind == Kind.DROPPED_SCHEDULE;
            default -> false;
        };
        return namespace.equals(earlier.namespace) && (subject.equals(earlier.subject) || isConsequence);
    }

    boolean hasSubjectOf(Fault other) {
        return kind == other.kind && namespace.equals(other.namespace) && subject.equals(other.subject);
    }
}
