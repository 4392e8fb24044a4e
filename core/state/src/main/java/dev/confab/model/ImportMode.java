package dev.confab.model;

/** What an import does with keys of the namespace that the file does not name. */
public enum ImportMode {
    /** They stay, but for what the file replaces: the rest of a list that it has, and other spellings of its keys. */
    MERGE,
    /** They are removed. */
    REPLACE
}
