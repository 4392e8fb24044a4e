package dev.confab.cli.write;

import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "cancel",
        description = "Drops a scheduled change, or makes a temporary value permanent.",
        footer = "  confab pending cancel prod/acme/orders:checkout.limit")
final class CancelCommand extends WriteCommand {

    @Parameters(paramLabel = "ID", description = "As pending lists it.")
    private String id = "";

    @Override
    protected Report run(ClusterClient cluster) {
        PendingView pending = cluster.pending().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException("nothing of the id " + id + " is pending"));
        return report(cluster, cluster.write(writeOptions.addTo(ApiRequest.cancel(id)), pending.namespaces()));
    }
}
