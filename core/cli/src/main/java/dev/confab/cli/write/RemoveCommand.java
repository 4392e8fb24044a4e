package dev.confab.cli.write;

import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Removes keys, all or none; asks if there are several.",
        footer = "  confab remove prod/acme/orders checkout.old --because OPS-77")
public final class RemoveCommand extends NamespaceWriteCommand {

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY", description = "Such as checkout.timeout.")
    private List<String> keys = List.of();

    @Mixin
    private Approval approval = new Approval();

    @Override
    protected Report run(ClusterClient cluster) {
        approval.limitToNamedKeys();
        List<ChangeBody> changes = keys.stream()
                .map(key -> ChangeBody.of(namespace, key, null, null))
                .toList();
        ApiRequest write = request("POST", "transactions")
                .withBody(new TransactionBody(List.of(), changes, true, Optional.empty(), Optional.empty()));
        return report(cluster, approval.write(cluster, namespace, write));
    }
}
