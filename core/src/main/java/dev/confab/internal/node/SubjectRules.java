package dev.confab.internal.node;

import dev.confab.internal.gossip.transport.SubjectRule;

/** Who may use each subject of the transport. A subject that is not listed cannot be served or sent. */
final class SubjectRules {

    private SubjectRules() {}

    static SubjectRule of(String subject) {
        return switch (subject) {
            case "gossip.probes" -> SubjectRule.UNPROVEN;
            // Their protocols decide message by message what they take from whom.
            case "gossip.membership", "gossip.formation", "gossip.broadcast" -> SubjectRule.AMONG_MEMBERS;
            // What a node says of itself, and hints that are checked.
            case "gossip.voters",
                    "namespace.usage",
                    "node.health",
                    "restarts.pending",
                    "revision.applied",
                    "rollouts.report",
                    "settings.rejected" -> SubjectRule.AMONG_MEMBERS;
            case "history.earlier", "ledger.propose", "rules.upgrade", "seats.voters", "seats.wish" ->
                SubjectRule.TO_VOTERS;
            case "rules.confirm", "seats.directory", "seats.invite" -> SubjectRule.AMONG_VOTERS;
            default -> {
                if (!subject.startsWith("raft.")) {
                    throw new IllegalArgumentException(
                            "subject " + subject + " must have a rule, has none; add it to SubjectRules");
                }
                yield SubjectRule.AMONG_VOTERS;
            }
        };
    }
}
