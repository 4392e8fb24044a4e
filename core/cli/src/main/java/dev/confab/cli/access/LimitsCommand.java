package dev.confab.cli.access;

import dev.confab.cli.Report;
import dev.confab.cli.Table;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.AccessMessages.LimitList;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.Json;
import dev.confab.settings.ByteSize;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Lists the limits of the cluster and their use. Changes one.",
        subcommands = LimitsCommand.SetLimit.class,
        footer = "  confab limits")
public final class LimitsCommand extends PermissionCommand {

    @Override
    protected Report run(ClusterClient cluster) {
        LimitList list = cluster.send(ApiRequest.get("limits"), LimitList.class);
        Table table = new Table("LIMIT", "USED", "MAX");
        list.limits()
                .forEach(one -> table.row(
                        one.limit(),
                        one.used().map(used -> use(used, one.max())).orElse(""),
                        one.max() + (one.changeable() ? "" : " (fixed)")));
        return Report.done(table.toString(), Json.copyOf(list));
    }

    static String use(long used, long max) {
        return used + (max == 0 ? "" : " (" + (used * 100 / max) + " %)");
    }

    @Command(
            name = "set",
            description = "Changes a limit for all nodes.",
            footer = "  confab limits set namespaces 20000")
    static final class SetLimit extends PermissionCommand {

        @Parameters(index = "0", paramLabel = "LIMIT", description = "As confab limits lists it.")
        private String limit = "";

        @Parameters(index = "1", paramLabel = "MAX", description = "A number, or a size such as 2MiB.")
        private String max = "";

        @Mixin
        private WriteOptions writeOptions = new WriteOptions();

        @Override
        protected Report run(ClusterClient cluster) {
            ApiRequest write = ApiRequest.of("PUT", "limits")
                    .with("limit", limit)
                    .with("max", ByteSize.parse(max).bytes());
            Report report = Report.of(cluster.send(writeOptions.addTo(write), WriteView.class));
            return report.with(
                    "", Json.object("warnings", QuotaCommand.list(cluster).warnings()));
        }
    }
}
