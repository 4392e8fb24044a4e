package dev.confab.internal.write;

/** On whose behalf a node asks the leader for something, why, and with which token. Immutable. */
public record Requester(String author, String reason, BearerToken token) {

    /** Without a token. */
    public Requester(String author, String reason) {
        this(author, reason, BearerToken.NONE);
    }
}
