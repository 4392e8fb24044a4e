package dev.confab.cli.access;

import dev.confab.cli.Report;
import dev.confab.cli.Table;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.ClientTokenMessages.ClientTokenList;
import dev.confab.internal.api.message.ClientTokenMessages.ClientTokenView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.NameList;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = "Lists the tokens whose grants you may see, with their makers, ages and instances.",
        footer = "  confab client list prod/acme")
final class ClientListCommand extends PermissionCommand {

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only those in or below this namespace.")
    private @Nullable String prefix;

    @Override
    protected Report run(ClusterClient cluster) {
        ClientTokenList list = withInstances(cluster, prefix);
        List<ClientTokenView> tokens = list.tokens().stream()
                .sorted(Comparator.comparing(ClientTokenView::namespace).thenComparingLong(ClientTokenView::revision))
                .toList();
        Table table = new Table("NAMESPACE", "ID", "REVISION", "MAKER", "AGE", "EXPIRES", "INSTANCES");
        Instant now = Instant.now();
        tokens.forEach(token -> table.rowWithWholeEnd(
                token.namespace(),
                token.id(),
                Long.toString(token.revision()),
                token.maker().orElse("unknown"),
                token.added()
                        .map(time -> Table.age(Duration.between(time, now)))
                        .orElse("unknown"),
                token.expires()
                        .map(end -> end.isAfter(now) ? "in " + Table.age(Duration.between(now, end)) : "expired")
                        .orElse("never"),
                token.instances()
                        .map(names -> names.isEmpty() ? "none" : NameList.of(names))
                        .orElse("unknown")));
        return Report.done(tokens.isEmpty() ? "no client tokens\n" : table.toString(), Json.object("tokens", tokens))
                .withWarnings(list.unchecked());
    }

    /** The instances need answers from all nodes, so the list comes without them if that fails. */
    static ClientTokenList withInstances(ClusterClient cluster, @Nullable String prefix) {
        ApiRequest request = ApiRequest.get("client-tokens").withText("in", prefix);
        try {
            return cluster.send(request.with("instances", true), ClientTokenList.class);
        } catch (Problem e) {
            return new ClientTokenList(
                    cluster.send(request, ClientTokenList.class).tokens(),
                    List.of("the node is too busy to name the instances"));
        }
    }
}
