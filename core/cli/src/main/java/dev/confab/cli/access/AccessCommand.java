package dev.confab.cli.access;

import dev.confab.access.AccessMode;
import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.cli.Report;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.AccessMessages.AccessView;
import dev.confab.internal.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = "Lists, grants, revokes and enforces permissions.",
        subcommands = {
            AccessGrantCommand.class,
            AccessRevokeCommand.class,
            AccessExplainCommand.class,
            AccessWhoamiCommand.class,
            AccessDenialsCommand.class,
            AccessModeCommand.Observe.class,
            AccessModeCommand.Enforce.class,
            AccessModeCommand.Off.class
        },
        footer = "  confab access --in prod/acme")
public final class AccessCommand extends PermissionCommand {

    /** An option, not an argument, so that a mistyped subcommand fails. */
    @Option(names = "--in", paramLabel = "PATH", description = "Only the grants that apply in or below this namespace.")
    private String path = Grant.EVERYTHING;

    @Override
    protected Report run(ClusterClient cluster) {
        GrantScope.warnIfUnknown(cluster, path);
        AccessView access = cluster.access();
        AccessMode mode = access.mode();
        List<Grant> grants = access.grants().stream()
                .filter(grant ->
                        GrantScope.covers(path, grant.namespace()) || GrantScope.covers(grant.namespace(), path))
                .toList();
        List<ExactRead> exactReads = access.exactReads().stream()
                .filter(read -> GrantScope.covers(path, read.namespace()))
                .toList();
        return Report.done(
                GrantTexts.line(mode) + "\n" + GrantTexts.table(grants, exactReads),
                Json.object(
                        "mode",
                        GrantTexts.name(mode),
                        "grants",
                        grants,
                        "exactReads",
                        exactReads.isEmpty() ? null : exactReads));
    }
}
