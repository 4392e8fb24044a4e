package dev.confab.settings;

/** Why a subject gets its value of a {@link Flag}. */
public enum FlagReason {
    /** The flag has no good rules, so it has the default from the code. */
    UNSET,
    /** The first rule gives everybody this value. */
    EVERYBODY,
    /** The subject meets the conditions of a rule. */
    CONDITION,
    /** The subject is in a share below 100 %, and meets that rule's conditions. */
    SHARE,
    /** No earlier rule matched. */
    OTHERWISE
}
