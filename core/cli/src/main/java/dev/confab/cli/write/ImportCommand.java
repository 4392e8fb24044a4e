package dev.confab.cli.write;

import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.TextInput;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.format.ConfigFile;
import dev.confab.format.ConfigFormat;
import dev.confab.format.FormatLimits;
import dev.confab.internal.api.message.WriteMessages.ImportBody;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Imports a properties, YAML or JSON file as one change. Shows the difference first.",
        footer = "  confab import prod/acme/orders application.yml --profile prod --dry-run")
public final class ImportCommand extends NamespaceWriteCommand {

    @Parameters(index = "1", paramLabel = "FILE", description = "- for standard input, with --format.")
    private Path file = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES}; by the file's ending by default.")
    private @Nullable ConfigFormat format;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            split = ",",
            description = "An active profile; documents for others are left out.")
    private List<String> profiles = List.of();

    @Option(names = "--replace", description = "Remove the keys that the file does not name.")
    private boolean isReplacing;

    @Option(names = "--dry-run", description = "Show what would change, and why it would be refused; write nothing.")
    private boolean isDryRun;

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Override
    protected Report run(ClusterClient cluster) {
        sealed.check(cluster, namespace);
        Map<String, String> values = read();
        SealedOption.warnOfSealedTexts(cluster, namespace, values);
        warnOfTemporaryValues(cluster, values);
        ClusterClient.Outgoing outgoing = cluster.sealIfNeeded(namespace, values, isReplacing);
        ApiRequest write = inNamespace(isReplacing ? "PUT" : "PATCH", "namespaces")
                .withBody(new ImportBody(outgoing.checked(isDryRun)));
        if (isDryRun) {
            return DryRunReport.of(cluster.dryRun(write), outgoing.refusal());
        }
        if (!isReplacing) {
            approval.limitToNamedKeys();
        }
        return report(cluster, approval.write(cluster, namespace, write));
    }

    /** What takes the place of all must not be empty: the file may have been cut off. */
    private Map<String, String> read() {
        byte[] bytes = TextInput.bytes(file, program().console().in());
        ConfigFormat its = TextInput.format(file, format);
        Map<String, String> values =
                ConfigFile.parse(file.toString(), bytes, its, FormatLimits.DEFAULTS, profiles.toArray(String[]::new));
        if (!profiles.isEmpty()) {
            warnOfUnknownProfiles(ConfigFile.profiles(file.toString(), bytes, its, FormatLimits.DEFAULTS));
            ProfileOrder.warning(ConfigFile.parse(file.toString(), bytes, its, FormatLimits.DEFAULTS), values)
                    .ifPresent(program()::warn);
        }
        if (values.isEmpty()) {
            throw new RefusedException(
                    file + " has no key" + (profiles.isEmpty() ? "" : " for " + profiles) + "; nothing was written");
        }
        return values;
    }

    /** No difference shows it if the file has the temporary value itself, as an export does. */
    private void warnOfTemporaryValues(ClusterClient cluster, Map<String, String> values) {
        cluster.temporaryValues()
                .filter(value -> value.namespaces().contains(namespace))
                .flatMap(value -> value.key().stream())
                .filter(values::containsKey)
                .forEach(key ->
                        program().warn(key + " has a temporary value; the import makes the file's value permanent"));
    }

    private void warnOfUnknownProfiles(Set<String> known) {
        for (String profile : profiles) {
            if (!known.contains(profile)) {
                program()
                        .warn("no document of " + TextInput.name(file) + " is for the profile " + profile
                                + (known.isEmpty() ? "" : "; it has " + String.join(", ", known)));
            }
        }
    }
}
