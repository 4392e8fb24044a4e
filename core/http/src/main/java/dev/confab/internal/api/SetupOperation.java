package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.NodeMessages.NodeSetupView;
import dev.confab.internal.api.message.NodeMessages.SetupView;
import dev.confab.internal.node.SetupSurvey;
import dev.confab.internal.node.SetupSurvey.Weakness;
import dev.confab.internal.usage.ClientSurvey;
import dev.confab.internal.usage.KnownClient;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Asks all nodes and clients for the weaknesses of their setup. Those would help an intruder, so it needs {@code READ} on everything. */
final class SetupOperation {

    private SetupOperation() {}

    static Record setup(Call call) {
        call.requireReadable(Grant.EVERYTHING);
        SetupSurvey.Result nodes = call.node().surveys().setup().join();
        ClientSurvey.Result clients = call.node().surveys().clients().join();
        call.reserveEntries(nodes.weaknesses().size() + clients.clients().size());
        List<NodeSetupView> views = new ArrayList<>();
        nodes.weaknesses().forEach((node, codes) -> views.add(new NodeSetupView(node, codes)));
        clients.living().forEach(client -> views.add(view(client)));
        List<String> silent = Stream.concat(nodes.silent().stream(), clients.silentNodes().stream())
                .distinct()
                .toList();
        return new SetupView(nodes.hasTls(), views, nodes.outdated(), silent);
    }

    private static NodeSetupView view(KnownClient client) {
        return new NodeSetupView(
                client.name() + KnownClient.SUFFIX,
                client.summary().runsExpressions() ? List.of(Weakness.RUNS_EXPRESSIONS.code()) : List.of());
    }
}
