package dev.confab.cli.rollout;

import dev.confab.cli.ExitCode;
import dev.confab.cli.RawOption;
import dev.confab.cli.Report;
import dev.confab.cli.TextInput;
import dev.confab.cli.WarningFilter;
import dev.confab.cli.WindowsArguments;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.cli.write.DryRunReport;
import dev.confab.cli.write.NamespaceWriteCommand;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.RolloutMessages.StartedRollout;
import dev.confab.internal.text.Escapes;
import java.nio.file.Path;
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
            "  confab rollout start prod/edge --file haproxy.cfg=new.cfg --raw --steps 1,50%%",
            "  confab rollout start prod/acme/orders login.new=true --requests --label tier=beta --steps 100%% --paused",
            "",
            "ps shows arguments, so give a secret with --file. If you run confab seal first, do so in a separate step,",
            "so that its failure does not roll out an empty text."
        })
public final class RolloutStartCommand extends NamespaceWriteCommand {

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE", description = "The keys to set.")
    private List<String> values = List.of();

    @Option(
            names = "--file",
            paramLabel = "KEY=FILE",
            description = "A key to set from a file as put does, - for standard input; may be repeated.")
    private List<String> files = List.of();

    @Mixin
    private RawOption raw = new RawOption();

    @Option(names = "--remove", paramLabel = "KEY", description = "A key to remove; may be repeated.")
    private List<String> removed = List.of();

    @Option(
            names = "--steps",
            required = true,
            split = ",",
            paramLabel = "STEP",
            description = "Required. Numbers of nodes, shares, then node labels: 1,10%%,region=eu.")
    private List<String> steps = List.of();

    @Mixin
    private RolloutOptions options = new RolloutOptions();

    @Option(names = "--preview", description = "Show what would happen and write nothing.")
    private boolean isPreview;

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Override
    protected Report run(ClusterClient cluster) {
        if (values.isEmpty() && files.isEmpty() && removed.isEmpty()) {
            throw new IllegalArgumentException(
                    "a rollout must have keys: give KEY=VALUE, --file KEY=FILE or --remove KEY");
        }
        sealed.check(cluster, namespace);
        Map<String, String> texts = texts(cluster);
        texts.forEach((key, text) -> SealedOption.warnOfSealedTexts(cluster, namespace, Map.of(key, text)));
        WarningFilter filter = raw.filter();
        Map<String, @Nullable String> changes = new TreeMap<>(texts);
        removed.forEach(key -> changes.put(key, null));
        ClusterClient.Outgoing outgoing = cluster.sealIfNeeded(namespace, changes, false, filter);
        changes.putAll(outgoing.checked(isPreview));
        ApiRequest start =
                options.addTo(request("POST", "rollouts"), Map.of(namespace, new CandidatesBody(changes)), steps);
        if (!isPreview) {
            StartedRollout started = filter.apply(cluster.send(start, StartedRollout.class));
            Report report = reportStart(cluster, started);
            // A failing rollout is open until the leader has aborted it. JSON still lists it, for scripts.
            List<String> aborting =
                    report.exitCode() == ExitCode.REFUSED && !program().isJson() ? List.of(started.id()) : List.of();
            return report.with(RolloutNotices.of(cluster, List.of(namespace)).without(aborting));
        }
        return DryRunReport.of(cluster.program(), filter.apply(cluster.dryRun(start)), outgoing.refusal());
    }

    /** The new values, from the arguments and the files. */
    private Map<String, String> texts(ClusterClient cluster) {
        List<Map.Entry<String, Path>> sources =
                files.stream().map(RolloutStartCommand::keyAndFile).toList();
        if (sources.stream()
                        .map(Map.Entry::getValue)
                        .filter(TextInput::isStandardInput)
                        .count()
                > 1) {
            throw new IllegalArgumentException(
                    "only one key can be read from standard input; name a file for the others");
        }
        WindowsArguments.warn(program(), values, "--file");
        Map<String, String> texts = new TreeMap<>();
        for (String value : values) {
            Map.Entry<String, String> pair =
                    RolloutOptions.pair(value, "an argument without it; quote a value with blanks");
            texts.put(pair.getKey(), pair.getValue());
        }
        for (Map.Entry<String, Path> source : sources) {
            String key = source.getKey();
            if (texts.containsKey(key) || removed.contains(key)) {
                throw new IllegalArgumentException("the key " + Escapes.line(key) + " is given twice; leave one out");
            }
            texts.put(key, raw.read(source.getValue(), cluster, key));
        }
        return texts;
    }

    private static Map.Entry<String, Path> keyAndFile(String argument) {
        String[] parts = argument.split("=", 2);
        if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            throw new IllegalArgumentException(
                    "--file must be KEY=FILE, as in --file nginx.conf=new.conf, was " + Escapes.line(argument));
        }
        return Map.entry(parts[0], Path.of(parts[1]));
    }
}
