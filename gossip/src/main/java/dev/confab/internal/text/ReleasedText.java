package dev.confab.internal.text;

/** The texts by which other releases decide, because the protocol has no code for them. Never reword one. No decision may depend on any other message. */
public enum ReleasedText {

    /** A node's objection to becoming a voter. */
    CLOSING("it is closing"),

    /** The start of another objection. */
    NO_DIRECTORY("it has no data directory"),

    /** By rules 3 nodes are chosen only for a requested step. So the leader pauses with this note and resumes, which requests it again. */
    REPLACING_HOLDERS("the leader replaces holders"),

    /** Part of the reason for refusing a connection. */
    TWO_CLUSTERS("two clusters are named "),

    /** What a violation expects if a sealed value cannot be checked. It has an explanation in place of the value. */
    NEEDS_DECRYPTION("decrypted to check the rule"),

    /** Likewise, if a sealed text is damaged. */
    DAMAGED_SEALED_TEXT("plaintext or a whole sealed text");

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

    public boolean isIn(String message) {
        return message.contains(text);
    }
}
