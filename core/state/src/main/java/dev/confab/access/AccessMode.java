package dev.confab.access;

/** What the voters do with a write that no grant allows. Changing grants or the mode needs {@link Right#ADMIN} in every mode. */
public enum AccessMode {
    /** They carry it out. This is the default. */
    OFF,
    /** They carry it out, and report that they would have denied it. */
    OBSERVING,
    /** They deny it. */
    ENFORCING
}
