package dev.confab.cli.list;

import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.WriteCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "renumber",
        description = "Closes the gaps of a list.",
        footer = {"", "Example:", "  confab list renumber prod/acme/orders hosts"})
final class ListRenumberCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Such as prod/acme/orders.")
    private String namespace = "";

    @Parameters(index = "1", paramLabel = "NAME", description = "The list's key, such as hosts.")
    private String name = "";

    @Override
    protected Report run(ClusterClient cluster) {
        cluster.requireList(namespace, name);
        ApiRequest write = request("POST", "renumberings", namespace).withText("name", name);
        return report(cluster, cluster.write(write, List.of(namespace)));
    }
}
