package dev.confab.cli.access;

import dev.confab.access.Grant;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.Table;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.AccessMessages.QuotaBody;
import dev.confab.internal.api.message.AccessMessages.QuotaList;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.settings.ByteSize;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Lists the quotas and their use. Sets and removes them.",
        subcommands = {QuotaCommand.SetQuota.class, QuotaCommand.RemoveQuota.class},
        footer = "  confab quota")
public final class QuotaCommand extends PermissionCommand {

    @Override
    protected Report run(ClusterClient cluster) {
        QuotaList list = list(cluster);
        Table table = new Table("PREFIX", "BOUND", "USED", "MAX");
        list.quotas()
                .forEach(quota -> quota.max()
                        .forEach((name, max) -> table.row(
                                quota.prefix(),
                                name,
                                LimitsCommand.use(quota.used().getOrDefault(name, 0L), max),
                                max)));
        String notes = Escapes.lines(list.notes().stream().map(note -> "note: " + note));
        return Report.done(table.toString(), Json.copyOf(list)).with(notes, Map.of());
    }

    /** Warns if they promise more than the cluster has. */
    static QuotaList list(ClusterClient cluster) {
        QuotaList list = cluster.send(ApiRequest.get("quotas"), QuotaList.class);
        list.warnings().forEach(cluster.program()::warn);
        return list;
    }

    /** A denial does not advise the missing grant, which would open all other tenants. */
    private static Report change(ClusterClient cluster, ApiRequest request) {
        try {
            return Report.of(cluster.send(request, WriteView.class));
        } catch (Problem e) {
            Grant missing = e.missingGrant().orElseThrow(() -> e);
            throw new RefusedException(
                    "changing this quota needs " + GrantTexts.right(missing.right(), missing.namespace())
                            + ", which covers all tenants there; ask such an administrator to run this command");
        }
    }

    static ApiRequest set(String prefix, Map<String, Long> max) {
        return ApiRequest.inNamespace("PATCH", "quotas", prefix).withBody(new QuotaBody(max));
    }

    @Command(
            name = "set",
            description = "Changes a prefix's quota; a new one starts from the defaults.",
            footer = "  confab quota set prod/acme namespaces=1000 daily-bytes=8MiB")
    static final class SetQuota extends PermissionCommand {

        @Parameters(index = "0", paramLabel = "PREFIX", description = "A namespace, and all below it.")
        private String prefix = "";

        @Parameters(
                index = "1..*",
                paramLabel = "NAME=MAX",
                description = "namespaces, bytes, pending, rollouts, labels, grants or daily-bytes.")
        private Map<String, String> bounds = new LinkedHashMap<>();

        @Mixin
        private WriteOptions writeOptions = new WriteOptions();

        @Override
        protected Report run(ClusterClient cluster) {
            Map<String, Long> max = new LinkedHashMap<>();
            bounds.forEach((name, text) -> max.put(name, ByteSize.parse(text).bytes()));
            Report report = change(cluster, writeOptions.addTo(set(prefix, max)));
            return report.with("", Json.object("warnings", list(cluster).warnings()));
        }
    }

    @Command(name = "remove", description = "Removes the quota of a prefix.")
    static final class RemoveQuota extends PermissionCommand {

        @Parameters(paramLabel = "PREFIX", description = "A namespace, and all below it.")
        private String prefix = "";

        @Mixin
        private WriteOptions writeOptions = new WriteOptions();

        @Override
        protected Report run(ClusterClient cluster) {
            Report report = change(cluster, writeOptions.addTo(ApiRequest.inNamespace("DELETE", "quotas", prefix)));
            return "unchanged".equals(report.json().get("outcome"))
                    ? new PastRemoval(prefix, change -> PastRemoval.isOfQuota(change, prefix))
                            .orNotFound(cluster, report, "a quota of " + prefix + "; see confab quota for the quotas")
                    : report;
        }
    }
}
