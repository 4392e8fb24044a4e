package dev.confab.cli.access;

import dev.confab.cli.Table;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.AccessMessages.DenialList;
import dev.confab.internal.api.message.AccessMessages.DenialView;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Denials, with the grants that would allow them. Immutable. */
record DenialReport(List<DenialView> denials) {

    static final String SINCE = "the leader counts in memory, so denials from before it started or led may be missing";

    static DenialReport ask(ClusterClient cluster, Predicate<DenialView> which) {
        return new DenialReport(cluster.send(ApiRequest.get("denials"), DenialList.class).denials().stream()
                .filter(which)
                .toList());
    }

    /** A table, and the commands below it, since a table cuts off long cells. */
    String text() {
        Table table = new Table("PRINCIPAL", "NAMESPACE", "RIGHT", "WAS", "COUNT", "LAST", "NOW");
        for (DenialView one : denials) {
            String now = switch (one.now()) {
                case GRANTED -> "granted";
                case GROUP_GRANTED -> "not granted, unless to one of its groups";
                case MISSING -> "not granted";
                case IMPOSSIBLE -> "cannot be granted";
            };
            table.row(
                    one.principal(),
                    one.namespace(),
                    one.right(),
                    one.enforced() ? "denied" : "observed",
                    one.count(),
                    one.last().truncatedTo(ChronoUnit.SECONDS),
                    now);
        }
        String commands = denials.stream()
                .flatMap(one -> command(one).stream())
                .distinct()
                .map(command -> "  " + command + "\n")
                .collect(Collectors.joining());
        return table + (commands.isEmpty() ? "" : "\nTo allow one of them:\n" + commands);
    }

    Members json() {
        return Json.object(
                "denials",
                denials.stream()
                        .map(one -> Json.copyOf(one)
                                .with("granted", one.now() == DenialView.Now.GRANTED)
                                .with("grant", command(one)))
                        .toList());
    }

    private static Optional<String> command(DenialView one) {
        return one.now() == DenialView.Now.GRANTED || one.now() == DenialView.Now.IMPOSSIBLE
                ? Optional.empty()
                : GrantTexts.command(one.principal(), one.namespace(), one.right());
    }
}
