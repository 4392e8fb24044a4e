package dev.confab.cli.rollout;

import dev.confab.cli.ExitCode;
import dev.confab.cli.Report;
import dev.confab.cli.WindowsArguments;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.cli.write.DryRunReport;
import dev.confab.cli.write.NamespaceWriteCommand;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.RolloutMessages.StartedRollout;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "start",
        description = "Starts a rollout, and prints its id and plan. It goes on without this command.",
        footer = {
            "  confab rollout start prod/acme/orders http.timeout=300ms --steps 1,10%%,50%% --observe 5m",
            "  confab rollout start prod/acme/orders login.new=true --requests --label tier=beta --steps 100%% --paused"
        })
public final class RolloutStartCommand extends NamespaceWriteCommand {

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE", description = "The keys to set.")
    private List<String> values = List.of();

    @Option(names = "--remove", paramLabel = "KEY", description = "A key to remove; may be repeated.")
    private List<String> removed = List.of();

    @Option(
            names = "--steps",
            required = true,
            split = ",",
            paramLabel = "STEP",
            description = "Required. Numbers of nodes, shares, then labels: 1,10%%,region=eu.")
    private List<String> steps = List.of();

    @Mixin
    private RolloutOptions options = new RolloutOptions();

    @Option(names = "--preview", description = "Show what would happen and write nothing.")
    private boolean isPreview;

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Override
    protected Report run(ClusterClient cluster) {
        if (values.isEmpty() && removed.isEmpty()) {
            throw new IllegalArgumentException("a rollout must have keys: give KEY=VALUE or --remove KEY");
        }
        sealed.check(cluster, namespace);
        WindowsArguments.warn(program(), values, "confab plan and confab apply --steps");
        Map<String, @Nullable String> changes = new TreeMap<>();
        for (String value : values) {
            Map.Entry<String, String> pair =
                    RolloutOptions.pair(value, "an argument without it; quote a value with blanks");
            SealedOption.warnOfSealedTexts(cluster, namespace, Map.ofEntries(pair));
            changes.put(pair.getKey(), pair.getValue());
        }
        removed.forEach(key -> changes.put(key, null));
        ClusterClient.Outgoing outgoing = cluster.sealIfNeeded(namespace, changes, false);
        changes.putAll(outgoing.checked(isPreview));
        ApiRequest start =
                options.addTo(request("POST", "rollouts"), Map.of(namespace, new CandidatesBody(changes)), steps);
        if (!isPreview) {
            StartedRollout started = cluster.send(start, StartedRollout.class);
            Report report = reportStart(cluster, started);
            // A failing rollout is open until the leader has aborted it. JSON still lists it, for scripts.
            List<String> aborting =
                    report.exitCode() == ExitCode.REFUSED && !program().isJson() ? List.of(started.id()) : List.of();
            return report.with(RolloutNotices.of(cluster, List.of(namespace)).without(aborting));
        }
        return DryRunReport.of(cluster.dryRun(start), outgoing.refusal());
    }
}
