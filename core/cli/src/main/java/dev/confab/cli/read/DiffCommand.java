package dev.confab.cli.read;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.Diff;
import dev.confab.cli.DiffContext;
import dev.confab.cli.PastMoment;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.cli.sealing.KeyFiles;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows what differs between two moments of a namespace, or between two namespaces.",
        footerHeading = "%nFROM and TO are " + PastMoment.SYNTAX + ".%n%nExamples:%n",
        footer = {
            "  confab diff prod/acme/orders \"1h ago\"",
            "  confab diff staging/acme/orders --with prod/acme/orders"
        })
public final class DiffCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Such as prod/acme/orders.")
    private String namespace = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FROM", description = "The earlier moment.")
    private @Nullable String from;

    @Parameters(index = "2", arity = "0..1", paramLabel = "TO", description = "Now by default.")
    private @Nullable String to;

    @Option(names = "--with", paramLabel = "NAMESPACE", description = "Another namespace, as it is now.")
    private @Nullable String other;

    @Override
    protected Report run(ClusterClient cluster) {
        if ((from == null) == (other == null)) {
            throw new IllegalArgumentException("a moment to compare with must be given, or --with another namespace");
        }
        if (from != null) {
            cluster.awaitHistory();
        }
        ApiRequest request = ApiRequest.inNamespace("GET", "differences", namespace)
                .withText("with", other)
                .withText("from", from == null ? null : PastMoment.fixed(from))
                .withText("to", to == null ? null : PastMoment.fixed(to));
        DifferenceView sides = cluster.send(request, DifferenceView.class);
        List<ChangeView> changes =
                sides.changes().stream().filter(this::differsInPlaintext).toList();
        List<DifferenceView> diffs = List.of(sides.with(sides.from(), sides.to(), changes));
        var json = Json.object("from", sides.from(), "to", sides.to(), "changes", Diff.json(diffs));
        Report report = Report.done(Diff.text(diffs, DiffContext.of(program())), json.withAll(Diff.effects(diffs)));
        return report.with(RolloutNotices.of(cluster, other == null ? List.of(namespace) : List.of(namespace, other)));
    }

    /** A value may only have been resealed. */
    private boolean differsInPlaintext(ChangeView change) {
        if (change.before().isEmpty() || change.after().isEmpty()) {
            return true;
        }
        KeyFiles keys = program().keyFiles();
        String second = other == null ? namespace : other;
        return !change.before()
                .map(value -> keys.open(namespace, change.key(), value))
                .equals(change.after().map(value -> keys.open(second, change.key(), value)));
    }
}
