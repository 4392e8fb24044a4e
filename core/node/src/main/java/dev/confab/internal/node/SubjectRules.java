package dev.confab.internal.node;

import dev.confab.internal.gossip.transport.SubjectRule;
import dev.confab.internal.gossip.transport.Traffic;

/** Who may use each subject of the transport, and how it travels. A subject that is not listed cannot be served or sent. */
final class SubjectRules {

    private SubjectRules() {}

    static SubjectRule of(String subject) {
        return switch (subject) {
            case "gossip.probes" -> SubjectRule.UNPROVEN;
            // Their protocols decide message by message what they take from whom.
            case "gossip.membership", "gossip.formation", "gossip.broadcast" -> SubjectRule.AMONG_MEMBERS;
            // What a node says of itself, and hints that are checked.
            case "clients.reports",
                    "gossip.voters",
                    "keys.hidden",
                    "layers.report",
                    "layers.reported",
                    "namespace.layers",
                    "namespace.usage",
                    "node.copy",
                    "node.head",
                    "node.health",
                    "node.layers",
                    "node.setup",
                    "node.source",
                    "node.token-files",
                    "release.standing",
                    "restarts.pending",
                    "revision.applied",
                    "rollouts.clients",
                    "rollouts.report",
                    "sealing.known",
                    "settings.rejected" -> SubjectRule.AMONG_MEMBERS;
            case "backups.confirm", "backups.confirm.as" -> SubjectRule.TO_VOTERS;
            case "history.earlier", "seats.candidate", "seats.voters" -> SubjectRule.TO_VOTERS;
            // The leader checks the caller; see Callers for those that may carry a token.
            case "access.ask", "ledger.attempt", "rules.upgrade", "seats.wish" -> SubjectRule.TO_VOTERS;
            case "access.ask.as", "ledger.attempt.as", "rules.upgrade.as", "seats.wish.as" -> SubjectRule.TO_VOTERS;
            case "access.options",
                    "history.bounds",
                    "rules.confirm",
                    "seats.directory",
                    "seats.invite",
                    "seats.invite.epoch" -> SubjectRule.AMONG_VOTERS;
            default -> {
                if (!subject.startsWith("raft.")) {
                    throw new IllegalArgumentException(
                            "subject " + subject + " must have a rule, has none; add it to SubjectRules");
                }
                yield SubjectRule.AMONG_VOTERS;
            }
        };
    }

    static Traffic trafficOf(String subject) {
        return switch (subject) {
            case "history.earlier", "ledger.attempt", "ledger.attempt.as" -> Traffic.BULK;
            case "raft.heartbeat" -> Traffic.HEARTBEAT;
            default -> subject.startsWith("raft.") ? Traffic.CONSENSUS : Traffic.ORDINARY;
        };
    }
}
