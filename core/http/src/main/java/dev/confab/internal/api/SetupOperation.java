package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.NodeMessages.SetupView;
import dev.confab.internal.node.SetupSurvey;
import dev.confab.internal.node.SetupSurvey.Weakness;
import dev.confab.internal.usage.ClientSurvey;
import dev.confab.internal.usage.KnownClient;
import java.util.List;
import java.util.stream.Stream;

/** Asks all nodes and clients for the weaknesses of their setup. Those would help an intruder, so it needs {@code READ} on everything. */
final class SetupOperation {

    private SetupOperation() {}

    static Record setup(Call call) {
        call.requireReadable(Grant.EVERYTHING);
        SetupSurvey.Result nodes = call.node().surveys().setup().join();
        ClientSurvey.Result clients = call.node().surveys().clients().join();
        call.reserveEntries(nodes.answers().size() + clients.clients().size());
        Stream<String> inexactClients = clients.living().stream()
                .filter(client -> client.summary().runsExpressions())
                .map(client -> client.name() + KnownClient.SUFFIX);
        return new SetupView(
                nodes.hasTls(),
                List.copyOf(nodes.answers().keySet()),
                nodes.outdated(),
                Stream.concat(nodes.silent().stream(), clients.silentNodes().stream())
                        .distinct()
                        .toList(),
                nodes.having(Weakness.OWN_AUTHORITY),
                nodes.having(Weakness.SEVERAL_AUTHORITIES),
                nodes.having(Weakness.NO_VOTER_NAMES),
                nodes.having(Weakness.NO_BACKUPS),
                nodes.having(Weakness.BACKUPS_FAIL),
                Stream.concat(nodes.having(Weakness.RUNS_EXPRESSIONS).stream(), inexactClients)
                        .toList(),
                nodes.having(Weakness.OLD_SHARED_CERTIFICATE),
                nodes.having(Weakness.PROCESS_DURABILITY));
    }
}
