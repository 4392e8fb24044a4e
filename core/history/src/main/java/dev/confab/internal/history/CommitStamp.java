package dev.confab.internal.history;

/** Identifies a commit in the history. It includes the time because revisions can repeat after a recovery or a restore. Immutable. */
public record CommitStamp(long revision, long timeMillis) {}
