package dev.confab.cli.list;

import dev.confab.cli.PastMoment;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.NamespaceWriteCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        description = "Removes a list, or one item of it without leaving a gap.",
        footer = "  confab list remove prod/acme/orders hosts --item 0")
final class ListRemoveCommand extends NamespaceWriteCommand {

    @Parameters(index = "1", paramLabel = "NAME", description = "The list's key, such as hosts.")
    private String name = "";

    @Option(names = "--item", paramLabel = "INDEX", description = "Only that item, from 0; the later ones move up.")
    private @Nullable Integer item;

    @Option(names = "--at", paramLabel = "TIME", description = "Remove the list at that time.")
    private @Nullable String effectiveAt;

    @Mixin
    private Approval approval = new Approval();

    @Override
    protected void prepare() {
        if (effectiveAt != null && (item != null || wait.isGiven())) {
            throw new IllegalArgumentException(
                    "--at is for a whole list and cannot be waited for; leave out --item and --wait");
        }
    }

    @Override
    protected Report run(ClusterClient cluster) {
        cluster.requireList(namespace, name);
        if (item != null) {
            ApiRequest write =
                    inNamespace("POST", "renumberings").withText("name", name).with("without", item);
            return write(cluster, write);
        }
        ApiRequest write = inNamespace("DELETE", "lists").withText("name", name);
        if (effectiveAt == null) {
            return report(cluster, approval.write(cluster, namespace, write));
        }
        String time = PastMoment.instant(effectiveAt).toString();
        return write(cluster, write.withText("effectiveAt", time));
    }
}
