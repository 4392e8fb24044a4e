package dev.confab.cli;

import dev.confab.internal.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Removes keys, all or none; asks if there are several.",
        footer = {"", "Example:", "  confab remove prod/acme/orders checkout.old --because OPS-77"})
final class RemoveCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY")
    private List<String> keys = List.of();

    @Mixin
    private Approval approval = new Approval();

    @Override
    Report run(ClusterClient cluster) {
        approval.limitToNamedKeys();
        ApiRequest write = request("POST", "transactions")
                .withBody(
                        "changes",
                        keys.stream()
                                .map(key -> Json.object("namespace", namespace, "key", key, "remove", true))
                                .toList(),
                        "onlyIfChanged",
                        true);
        return report(cluster, approval.write(cluster, program(), namespace, write));
    }
}
