package dev.confab.cli.access;

import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.ClientTokenMessages.ClientTokenList;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.NameList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        description =
                "Revokes a token, and names its running clients. They keep their values, and get no more changes.",
        footer = "  confab client remove prod/acme/orders 3f9a1c07be52")
final class ClientRemoveCommand extends PermissionCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "The token's namespace.")
    private String namespace = "";

    @Parameters(index = "1", paramLabel = "ID", description = "As confab client list shows it.")
    private String id = "";

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    protected Report run(ClusterClient cluster) {
        if (!id.matches("[0-9a-f]{12}")) { // it may be the token, which must get into no URL and no message
            throw new IllegalArgumentException("ID must be the 12 characters that confab client list shows");
        }
        ClientTokenList list = ClientListCommand.withInstances(cluster, namespace);
        List<String> instances = list.tokens().stream()
                .filter(token ->
                        token.namespace().equals(namespace) && token.id().equals(id))
                .flatMap(token -> token.instances().orElse(List.of()).stream())
                .toList();
        list.unchecked().forEach(program()::warn);
        if (!instances.isEmpty()) {
            String effect = "these instances use the token, and get no more changes until they have another: "
                    + NameList.of(instances);
            program().warn(effect);
            if (program().console().isTerminal()) { // a leaked token is always in use, so a script must not stop
                approval.confirm(program().console(), effect, "Remove it?");
            }
        }
        ApiRequest request =
                ApiRequest.inNamespace("DELETE", "client-tokens", namespace).with("id", id);
        return cluster.find(writeOptions.addTo(request), WriteView.class)
                .map(Report::of)
                .orElseGet(() -> repeated(cluster))
                .with("", Json.object("instances", instances));
    }

    private Report repeated(ClusterClient cluster) {
        Report unchanged = Report.done(
                "unchanged: it is so already\n",
                Json.object(
                        "outcome", "unchanged", "revision", cluster.lastHead().revision()));
        return new PastRemoval(
                        namespace,
                        change -> change.namespace().equals(namespace)
                                && change.key().startsWith("user@client:" + id))
                .orNotFound(
                        cluster,
                        unchanged,
                        namespace + " has no client token with that id; confab client list shows the ids");
    }
}
