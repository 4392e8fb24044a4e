package dev.confab.access;

/** What a grant allows in a namespace and all below it. Each right includes those before it. */
public enum Right {
    /** For a node's certificate: take part in rollouts, and abort one when the node is unwell. Every member can read without it. For a token: read through the HTTP API. */
    READ,
    /** Change values, roll back, set labels, schedule changes, start and control rollouts. */
    WRITE,
    /** Change the schema. */
    SCHEMA,
    /** Change grants. On everything, also limits, voters, the protocol version and whether grants are enforced. */
    ADMIN;

    /** Whether whoever has this right also has that one. */
    public boolean includes(Right other) {
        return compareTo(other) >= 0;
    }
}
