package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.history.Comparison;
import dev.confab.history.PastView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows what differs between two moments of a namespace, or between two namespaces.",
        footer = {
            "",
            "FROM and TO are " + PastMoment.SYNTAX + ".",
            "",
            "Examples:",
            "  confab diff prod/acme/orders \"1h ago\"",
            "  confab diff staging/acme/orders --with prod/acme/orders"
        })
final class DiffCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FROM")
    private @Nullable String from;

    @Parameters(index = "2", arity = "0..1", paramLabel = "TO", description = "Now by default.")
    private @Nullable String to;

    @Option(names = "--with", paramLabel = "NAMESPACE", description = "Another namespace, as it is now.")
    private @Nullable String other;

    @Override
    Report run(Confab confab) {
        if ((from == null) == (other == null)) {
            throw new IllegalArgumentException("a moment to compare with must be given, or --with another namespace");
        }
        Comparison difference = other != null
                ? confab.diff(namespace, other)
                : pastDifference(confab, new PastMoment(String.valueOf(from)));
        Report report = Report.done(
                Differences.text(List.of(difference)),
                Json.object(
                        "from",
                        difference.from(),
                        "to",
                        difference.to(),
                        "changes",
                        Differences.json(List.of(difference))));
        return report.with(RolloutNotices.of(confab, other == null ? List.of(namespace) : List.of(namespace, other)));
    }

    private Comparison pastDifference(Confab confab, PastMoment moment) {
        awaitHistory(confab);
        ConfigMap map = confab.map(namespace);
        PastView before = at(map, moment);
        PastView after = to == null ? map.at(confab.head().revision()) : at(map, new PastMoment(to));
        return Comparison.of(before, after);
    }

    private static PastView at(ConfigMap map, PastMoment moment) {
        return moment.choose(map::at, map::at, map::at);
    }
}
