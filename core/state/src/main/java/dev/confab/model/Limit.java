package dev.confab.model;

import dev.confab.internal.state.Command;

/** The name of a bound that decides the outcome of commands. */
public enum Limit {
    KEY_BYTES(1024),
    VALUE_BYTES(1024 * 1024),
    TRANSACTION_BYTES(4 * 1024 * 1024),
    TRANSACTION_CHANGES(1024),
    NAMESPACE_KEYS(100_000),
    NAMESPACE_BYTES(64L * 1024 * 1024),
    NAMESPACE_NAME_BYTES(256),
    NAMESPACES(10_000),
    STORE_BYTES(512L * 1024 * 1024),
    AUTHOR_BYTES(256),
    REASON_BYTES(1024),
    /** How many temporary values and scheduled changes there may be at once; the same in every cluster. */
    PENDING(10_000),
    /** How far ahead of the log's time a scheduled change may be due; the same in every cluster. */
    SCHEDULE_AHEAD_MILLIS(Command.Schedule.AHEAD_MAX.toMillis()),
    /** How many writes of one node may wait for the leader; the same on every node, and no matter of the cluster. */
    WAITING_WRITES(10_000),
    /** How many bytes these may have together; likewise. */
    WAITING_BYTES(256L * 1024 * 1024);

    private final long byDefault;

    Limit(long byDefault) {
        this.byDefault = byDefault;
    }

    /** What the cluster is founded with unless its founder's options say otherwise. */
    public long byDefault() {
        return byDefault;
    }
}
