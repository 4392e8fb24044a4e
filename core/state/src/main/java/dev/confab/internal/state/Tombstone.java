package dev.confab.internal.state;

/** What is left of a removed key: the version and the revision of its removal. Immutable. */
public record Tombstone(long version, long revision) {}
