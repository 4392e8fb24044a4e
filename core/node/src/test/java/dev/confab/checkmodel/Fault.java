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

    /** Whether its schedule had a fault already, or it links a broken list and a dropped schedule, of which one was there anyway. */
    boolean followsFrom(Fault earlier) {
        return namespace.equals(earlier.namespace)
                && (subject.equals(earlier.subject)
                        || (kind == Kind.DROPPED_SCHEDULE && earlier.kind == Kind.BROKEN_LIST)
                        || (kind == Kind.BROKEN_LIST && earlier.kind == Kind.DROPPED_SCHEDULE));
    }

    boolean hasSubjectOf(Fault other) {
        return kind == other.kind && namespace.equals(other.namespace) && subject.equals(other.subject);
    }
}
