package dev.confab.cli.access;

import dev.confab.access.ExactRead;
import dev.confab.cli.Report;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.AccessMessages.PermissionView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        customSynopsis = "confab access explain [OPTIONS] PRINCIPAL (NAMESPACE | --everything)",
        description = "Shows what a principal may do in a namespace, and by which grants.",
        footer = "  confab access explain user:bob prod/acme/orders")
final class AccessExplainCommand extends PermissionCommand {

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = AccessGrantCommand.PRINCIPAL)
    private String principal = "";

    @Parameters(
            index = "1..*",
            paramLabel = "NAMESPACE",
            hideParamSyntax = true,
            description = "Such as prod/acme/orders.")
    private List<String> arguments = List.of();

    @Mixin
    private GrantScope scope = new GrantScope();

    @Override
    protected Report run(ClusterClient cluster) {
        PermissionView permission = cluster.permission(principal, scope.of(arguments));
        GrantScope.warnIfUnknown(cluster, permission.namespace());
        warnIfVotersAreUnknown(cluster, principal);
        String groups = principal.replaceFirst("^user([^:]*:).*", "group$1");
        List<ExactRead> exactReads = cluster.access().exactReads().stream()
                .filter(read -> read.namespace().equals(permission.namespace()))
                .filter(read -> read.principal().equals(permission.principal())
                        || (!groups.equals(principal) && read.principal().startsWith(groups)))
                .toList();
        return Report.done(
                Escapes.lines(Stream.concat(
                        permission.toPermission().toString().lines(),
                        exactReads.stream().map(read -> "  besides: " + read))),
                Json.copyOf(permission)
                        .with("principal", principal)
                        .with("exactReads", exactReads.isEmpty() ? null : exactReads)
                        .with("mode", GrantTexts.name(permission.mode())));
    }

    static void warnIfVotersAreUnknown(ClusterClient cluster, String principal) {
        if (principal.startsWith("cert:")
                && cluster.member().isPresent()
                && cluster.program().settings().voters().isEmpty()) {
            cluster.program()
                    .warn("without --tls-voters it is unknown whether " + principal
                            + " is a voter's certificate, which administers everything");
        }
    }
}
