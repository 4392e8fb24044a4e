package dev.confab.cli.access;

import dev.confab.access.AccessMode;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.AccessMessages.PermissionView;
import dev.confab.internal.api.message.AccessMessages.RevocationView;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        customSynopsis = "confab access revoke [OPTIONS] PRINCIPAL (NAMESPACE | --everything)",
        description =
                "Removes the grant and the exact read for that very namespace, and says what remains and what goes on.",
        footer = "  confab access revoke user:bob prod/acme")
final class AccessRevokeCommand extends PermissionCommand {

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = AccessGrantCommand.PRINCIPAL)
    private String principal = "";

    @Parameters(
            index = "1..*",
            paramLabel = "NAMESPACE",
            hideParamSyntax = true,
            description = "Such as prod/acme/orders.")
    private List<String> arguments = List.of();

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private GrantScope scope = new GrantScope();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    protected Report run(ClusterClient cluster) {
        String namespace = scope.of(arguments);
        cluster.advice(principal, namespace).lastAdministrator().ifPresent(last -> {
            program().warn(last);
            if (program().console().isTerminal()) {
                approval.confirm(program().console(), last, "Revoke it?");
            }
        });
        RevocationView revocation = cluster.send(
                writeOptions.addTo(ApiRequest.grant("DELETE", principal, namespace)), RevocationView.class);
        if (revocation.write().outcome().equals("unchanged")) {
            program().warn(principal + " had no grant for exactly " + namespace + " (confab access lists the grants)");
        }
        PermissionView left = revocation.left();
        return Report.of(revocation.write())
                .with(
                        notes(revocation, left),
                        Json.object(
                                "remaining", revocation.remaining(),
                                "groupGrants", left.groupGrants(),
                                "pending",
                                        revocation.pending().stream()
                                                .map(PendingView::id)
                                                .toList(),
                                "rollouts", revocation.rollouts()));
    }

    private static String notes(RevocationView revocation, PermissionView left) {
        List<String> notes = new ArrayList<>();
        revocation.remaining().forEach(grant -> notes.add("remains: " + GrantTexts.sentence(grant)));
        left.groupGrants()
                .forEach(grant -> notes.add("remains if the token names the group: " + GrantTexts.sentence(grant)));
        if (left.voter()) {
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
        return Escapes.lines(notes.stream());
    }
}
