package dev.confab.internal.gossip.transport;

/** Who may use a subject. The receiver checks the sender, and the sender checks the receiver before it sends; see {@link VoterNames}. */
public enum SubjectRule {
    /** Any member to any member, also in datagrams, which prove nobody. */
    UNPROVEN,
    /** Any member to any member. */
    AMONG_MEMBERS,
    /** Any member to a voter's certificate, because the message is confidential or the answer is believed. */
    TO_VOTERS,
    /** From a voter's certificate to a voter's certificate. */
    AMONG_VOTERS;

    boolean needsVoterAsSender() {
        return this == AMONG_VOTERS;
    }

    boolean needsVoterAsReceiver() {
        return this == TO_VOTERS || this == AMONG_VOTERS;
    }
}
