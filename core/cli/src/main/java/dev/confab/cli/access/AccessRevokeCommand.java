package dev.confab.cli.access;

import dev.confab.access.AccessMode;
import dev.confab.access.ExactRead;
import dev.confab.cli.Report;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.AccessMessages.PermissionView;
import dev.confab.internal.api.message.AccessMessages.RevocationView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        customSynopsis = "confab access revoke [OPTIONS] PRINCIPAL (NAMESPACE | --everything | --all)",
        description =
                "Removes the grant and the exact read for that very namespace, or with --all every grant of a principal. Says what remains and what goes on.",
        footer = {"  confab access revoke user:bob prod/acme", "  confab access revoke user:bob --all"})
final class AccessRevokeCommand extends PermissionCommand {

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = AccessGrantCommand.PRINCIPAL)
    private String principal = "";

    @Parameters(
            index = "1..*",
            paramLabel = "NAMESPACE",
            hideParamSyntax = true,
            description = "Such as prod/acme/orders.")
    private List<String> arguments = List.of();

    @Option(names = "--all", description = "In place of NAMESPACE: all its grants and exact reads, after a preview.")
    private boolean isAll;

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private GrantScope scope = new GrantScope();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    protected void prepare() {
        if (isAll && (!arguments.isEmpty() || scope.isEverything())) {
            throw new IllegalArgumentException("--all takes the place of NAMESPACE and --everything; leave those out");
        }
    }

    @Override
    protected Report run(ClusterClient cluster) {
        return isAll
                ? new RevokeAll(cluster, principal).run(approval, writeOptions)
                : revoke(cluster, scope.of(arguments));
    }

    private Report revoke(ClusterClient cluster, String namespace) {
        cluster.advice(principal, namespace).lastAdministrator().ifPresent(last -> {
            program().warn(last);
            if (program().console().isTerminal()) {
                approval.confirm(program().console(), last, "Revoke it?");
            }
        });
        String holder = cluster.permission(principal, namespace).principal();
        MadeTokens tokens = MadeTokens.of(cluster, holder, namespace);
        List<ExactRead> reads = cluster.access().exactReads().stream()
                .filter(read ->
                        read.principal().equals(holder) && !read.namespace().equals(namespace))
                .toList();
        Revocations revocations = new Revocations(cluster, writeOptions);
        RevocationView revocation = revocations.revoke(principal, namespace);
        PermissionView left = revocation.left();
        Stream<String> notes = Stream.of(
                        remaining(revocation),
                        reads.stream().map(read -> "remains: " + read),
                        tokens.lines(),
                        revocations.ongoing(),
                        mode(left))
                .flatMap(lines -> lines);
        Report report = Report.of(revocation.write())
                .with(
                        Escapes.lines(notes),
                        Json.object("remaining", revocation.remaining(), "groupGrants", left.groupGrants()))
                .with("", revocations.ongoingJson())
                .with("", tokens.json());
        if (!revocation.write().outcome().equals("unchanged")) {
            return report;
        }
        return new PastRemoval(
                        namespace,
                        change -> PastRemoval.isOfGrant(change)
                                && change.key().equals(holder)
                                && change.namespace().equals(namespace))
                .orNotFound(
                        cluster,
                        report,
                        "a grant of " + holder + " for exactly " + namespace
                                + "; see confab access for the grants, or revoke all of them with: "
                                + ShellLine.of("confab access revoke", "--all", List.of(principal)));
    }

    private static Stream<String> remaining(RevocationView revocation) {
        List<String> notes = new ArrayList<>();
        revocation.remaining().forEach(grant -> notes.add("remains: " + GrantTexts.sentence(grant)));
        revocation
                .left()
                .groupGrants()
                .forEach(grant -> notes.add("remains if the token names the group: " + GrantTexts.sentence(grant)));
        if (revocation.left().voter()) {
            notes.add("remains: a voter's certificate administers everything");
        }
        return notes.stream();
    }

    private static Stream<String> mode(PermissionView left) {
        return left.mode() == AccessMode.ENFORCING ? Stream.empty() : Stream.of(GrantTexts.NOT_ENFORCED);
    }
}
