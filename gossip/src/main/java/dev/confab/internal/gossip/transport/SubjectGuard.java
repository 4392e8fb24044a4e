package dev.confab.internal.gossip.transport;

import java.util.Optional;
import java.util.function.Function;

/**
 * Applies the {@link SubjectRule} of each subject to the other end of a connection. Immutable.
 *
 * @param rules throws an {@link IllegalArgumentException} for a subject without a rule
 */
record SubjectGuard(VoterNames voters, Function<String, SubjectRule> rules) {

    /** Throws an {@link IllegalArgumentException} if the subject has no rule. */
    SubjectRule ruleOf(String subject) {
        return rules.apply(subject);
    }

    /** Why that peer is not heard on the subject; empty if it is. */
    Optional<String> objectionToSender(String subject, Hello from) {
        return objection(subject, from, ruleOf(subject).needsVoterAsSender());
    }

    /** Why the subject is not sent to that peer; empty if it is. */
    Optional<String> objectionToReceiver(String subject, Hello to) {
        return objection(subject, to, ruleOf(subject).needsVoterAsReceiver());
    }

    private Optional<String> objection(String subject, Hello peer, boolean needsVoter) {
        return needsVoter && !voters.believes(peer)
                ? Optional.of("for " + subject + ", " + voters.objection(peer))
                : Optional.empty();
    }
}
