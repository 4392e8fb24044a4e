package dev.confab.cli;

import dev.confab.Access;
import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.access.AccessMode;
import dev.confab.access.Permission;
import dev.confab.access.Revocation;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        customSynopsis = "confab access revoke [OPTIONS] PRINCIPAL (NAMESPACE | --everything)",
        description = "Removes the grant for exactly that namespace, and says what remains and what goes on.",
        footer = {"", "Example:", "  confab access revoke user:bob prod/acme"})
final class AccessRevokeCommand extends AdminCommand {

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = AccessGrantCommand.PRINCIPAL)
    private String principal = "";

    @Parameters(index = "1..*", paramLabel = "NAMESPACE", hideParamSyntax = true)
    private List<String> arguments = List.of();

    @Mixin
    private GrantScope scope = new GrantScope();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    List<String> namespaces() {
        return List.of(); // a grant needs no keys
    }

    @Override
    Report run(Confab confab, Author author) {
        String namespace = scope.of(arguments);
        Access access = writeOptions.access(author);
        Revocation revocation = await(access.revoke(principal, namespace));
        if (revocation.outcome() instanceof Outcome.Unchanged) {
            program().warn(principal + " had no grant for exactly " + namespace + " (confab access lists the grants)");
        }
        Permission left = access.explain(principal, namespace);
        return Report.of(revocation.outcome())
                .with(
                        notes(revocation, left),
                        Json.object(
                                "remaining", revocation.remaining(),
                                "groupGrants", left.groupGrants(),
                                "pending",
                                        revocation.pending().stream()
                                                .map(Pending::id)
                                                .toList(),
                                "rollouts", revocation.rollouts()));
    }

    private static String notes(Revocation revocation, Permission left) {
        List<String> notes = new ArrayList<>();
        revocation.remaining().forEach(grant -> notes.add("remains: " + GrantTexts.sentence(grant)));
        left.groupGrants()
                .forEach(grant -> notes.add("remains if the token names the group: " + GrantTexts.sentence(grant)));
        if (left.isVoter()) {
            notes.add("remains: a voter's certificate administers everything");
        }
        revocation
                .pending()
                .forEach(pending -> notes.add("goes on: pending change " + pending.id() + " of " + pending.author()
                        + " (see confab pending)"));
        revocation.rollouts().forEach(id -> notes.add("goes on: rollout " + id + " (see confab rollout)"));
        if (left.mode() != AccessMode.ENFORCING) {
            notes.add("grants are not enforced, so every member may still change everything but grants");
        }
        return notes.stream().map(note -> Escapes.line(note) + "\n").collect(Collectors.joining());
    }
}
