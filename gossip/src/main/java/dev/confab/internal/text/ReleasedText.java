package dev.confab.internal.text;

/** The texts by which other releases decide, because the protocol has no code for them. Never reword one. No decision may depend on any other message. */
public enum ReleasedText {

    /** A node's objection to becoming a voter. */
    CLOSING("it is closing"),

    /** The start of another objection. */
    NO_DIRECTORY("it has no data directory"),

    /** Part of the refusal of a request for the history, by a node that will not have it later either. */
    NO_HISTORY("this node keeps no history"),

    /** Part of the refusal of a request for the history, by a node that may have it soon. */
    HISTORY_FILLING("this node is still fetching its own history"),

    /** Part of the reason for refusing a connection. */
    TWO_CLUSTERS("two clusters are named "),

    /** The start of the refusal of a token by a node that is busy or closing. */
    TOKEN_NOT_VERIFIED("the token was not verified, since "),

    /** The start of the refusal of a token whose issuer's keys cannot be read. */
    TOKEN_KEYS_MISSING("the token could not be verified: "),

    /** The start of the HTTP API's refusal of an unknown route. */
    UNKNOWN_ROUTE("no operation has this path"),

    /** The start of the HTTP API's refusal of an unknown parameter. */
    UNKNOWN_PARAMETER("expected the parameters "),

    /** The start of the subject of a refusal by a quota, which travels as one by a limit. */
    QUOTA("the quota of "),

    /** What a violation expects if a sealed value cannot be checked. It has an explanation in place of the value. */
    NEEDS_DECRYPTION("decrypted to check the rule"),

    /** Likewise, if a sealed text is damaged. */
    DAMAGED_SEALED_TEXT("plaintext or a whole sealed text"),

    /** The start of a write's warning of a schedule. A plan names that schedule itself, so the command line leaves this one out. */
    SCHEDULED_CHANGE("scheduled change "),

    /** What a violation has found of a required key. */
    MISSING_VALUE("missing"),

    /** What a violation has found of a secret. */
    HIDDEN_VALUE("(hidden)"),

    /** Begins what a violation expects of a key with a list of allowed values. */
    ONE_OF("one of");

    private final String text;

    ReleasedText(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    public boolean is(String message) {
        return message.equals(text);
    }

    public boolean begins(String message) {
        return message.startsWith(text);
    }

    public boolean isIn(String message) {
        return message.contains(text);
    }
}
