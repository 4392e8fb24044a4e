package dev.confab.cli.write;

import dev.confab.cli.Diff;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.TextInput;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.cli.types.ImportedFile;
import dev.confab.cli.types.TypedImport;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.api.Problem;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.ImportBody;
import dev.confab.internal.format.ForeignContent;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.json.Json;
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

    @Option(names = "--keep-types", description = "Store schema rules, so that an agent writes the file's types.")
    private boolean isKeepingTypes;

    @Option(names = "--dry-run", description = "Show what would change, and why it would be refused; write nothing.")
    private boolean isDryRun;

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Override
    protected Report run(ClusterClient cluster) {
        sealed.check(cluster, namespace);
        ImportedFile imported = read();
        Map<String, String> values = imported.values();
        SealedOption.warnOfSealedTexts(cluster, namespace, values);
        warnOfTemporaryValues(cluster, values);
        if (isKeepingTypes) {
            return importWithRules(cluster, imported);
        }
        imported.warnOfLostTypes(cluster, namespace);
        return importValues(cluster, values);
    }

    private Report importValues(ClusterClient cluster, Map<String, String> values) {
        ClusterClient.Outgoing outgoing = cluster.sealIfNeeded(namespace, values, isReplacing);
        ApiRequest write = inNamespace(isReplacing ? "PUT" : "PATCH", "namespaces")
                .withBody(new ImportBody(outgoing.checked(isDryRun)));
        if (isDryRun) {
            return DryRunReport.of(cluster.program(), cluster.dryRun(write), outgoing.refusal());
        }
        if (!isReplacing) {
            approval.limitToNamedKeys();
        }
        return report(
                cluster, approval.write(cluster, namespace, write), key -> isReplacing || values.containsKey(key));
    }

    /** The rules depend on what was read, so after a conflict it starts again, unless a person has approved them. */
    private Report importWithRules(ClusterClient cluster, ImportedFile imported) {
        for (int attempt = 1; ; attempt++) {
            if (!isDryRun) {
                cluster.sync(); // what a lagging node has would end in a conflict
            }
            TypedImport typed = new TypedImport(cluster, namespace, imported, isReplacing);
            if (attempt == 1) {
                typed.warning().ifPresent(program()::warn);
            }
            try {
                return write(cluster, typed);
            } catch (Problem e) {
                if (!Written.isConflict(e)) {
                    throw e;
                } else if (attempt == Approval.ATTEMPTS_MAX || !(approval.isGiven() || isDryRun)) {
                    long revision = e.details(Problem.Conflict.class).revision();
                    return Written.conflict(cluster, List.of(namespace), revision)
                            .report();
                }
            }
        }
    }

    private Report write(ClusterClient cluster, TypedImport typed) {
        ClusterClient.Outgoing outgoing = typed.outgoing();
        ApiRequest write = writeOptions.addTo(typed.request(outgoing.checked(isDryRun)));
        if (isDryRun) {
            DryRunView dryRun = cluster.dryRun(write);
            return DryRunReport.of(cluster.program(), dryRun, outgoing.refusal())
                    .with("", changesAndRules(dryRun.differences()));
        }
        return report(cluster, approval.write(cluster, namespace, write));
    }

    /** A rule has the name of its key, so a script could not tell them apart in one list. */
    private Map<String, ?> changesAndRules(List<DifferenceView> differences) {
        var values = differences.stream().filter(diff -> diff.namespace().equals(namespace));
        var rules = differences.stream().filter(diff -> !diff.namespace().equals(namespace));
        return Json.object("changes", Diff.json(values.toList()), "rules", Diff.json(rules.toList()));
    }

    /** What takes the place of all must not be empty: the file may have been cut off. */
    private ImportedFile read() {
        byte[] bytes = TextInput.bytes(file, program().console().in());
        ConfigFormat its = TextInput.format(file, format);
        if (isKeepingTypes && its == ConfigFormat.PROPERTIES) {
            throw new RefusedException("a properties file has no types; nothing was written. Leave out --keep-types");
        }
        String name = TextInput.name(file);
        ForeignContent.fileWarning(name, bytes).ifPresent(program()::warn);
        ParsedFile parsed = ParsedFile.readLeniently(file.toString(), bytes, its, program()::warn);
        ImportedFile imported = ImportedFile.of(parsed, its, profiles);
        Map<String, String> values = imported.values();
        values.forEach(
                (key, value) -> ForeignContent.valueWarning(name, key, value).ifPresent(program()::warn));
        parsed.groupWarning(profiles).ifPresent(program()::warn);
        if (!profiles.isEmpty() && parsed.hasProfileDocuments()) {
            warnOfUnknownProfiles(parsed.namedProfiles());
            ProfileOrder.warning(parsed.values(List.of()), values).ifPresent(program()::warn);
        }
        if (values.isEmpty()) {
            throw new RefusedException(
                    file + " has no key" + (profiles.isEmpty() ? "" : " for " + profiles) + "; nothing was written");
        }
        return imported;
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
                        .warn("no document of " + TextInput.name(file) + " is for the profile " + profile + "; it has "
                                + String.join(", ", known));
            }
        }
    }
}
