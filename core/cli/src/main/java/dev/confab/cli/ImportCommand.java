package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.DryRun;
import dev.confab.ImportResult;
import dev.confab.format.ConfigFile;
import dev.confab.format.ConfigFormat;
import dev.confab.format.FormatLimits;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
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
        description = "Writes a file of properties, YAML or JSON into a namespace as one change, after it showed it.",
        footer = {"", "Example:", "  confab import prod/acme/orders application.yml --profile prod --dry-run"})
final class ImportCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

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

    @Option(names = "--dry-run", description = "Show what would change, and what is against it; write nothing.")
    private boolean isDryRun;

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    @Override
    Report run(Confab confab, Author author) {
        ImportMode mode = isReplacing ? ImportMode.REPLACE : ImportMode.MERGE;
        ConfigMap map = writeOptions.map(author, namespace);
        sealed.check(confab, namespace);
        Map<String, String> values = read();
        SealedOption.warnOfSealedTexts(program(), confab, namespace, values);
        warnOfTemporaryValues(confab, values);
        if (isDryRun) {
            DryRun dryRun = map.dryRunImport(values, mode);
            return withCaveat(
                            confab, DryRunReport.of(dryRun, dryRun.differences().values()))
                    .with(RolloutNotices.of(confab, namespace, dryRun));
        }
        if (!isReplacing) {
            approval.limitToNamedKeys();
        }
        Outcome outcome = approval.write(
                confab,
                program(),
                () -> Plan.of(confab, namespace, map.dryRunImport(values, mode)),
                revision -> revision == Approval.ANY_REVISION
                        ? map.importValues(values, mode).thenApply(ImportResult::outcome)
                        : map.importIfRevision(values, mode, revision));
        return wait.report(confab, program(), Written.keys(namespace, values.keySet(), outcome));
    }

    /** What takes the place of all must not be empty: the file may have been cut off. */
    private Map<String, String> read() {
        byte[] bytes = TextInput.bytes(file, program().console().in());
        ConfigFormat its = TextInput.format(file, format);
        Map<String, String> values =
                ConfigFile.parse(file.toString(), bytes, its, FormatLimits.DEFAULTS, profiles.toArray(String[]::new));
        if (!profiles.isEmpty()) {
            warnOfUnknownProfiles(ConfigFile.profiles(file.toString(), bytes, its, FormatLimits.DEFAULTS));
        }
        if (values.isEmpty()) {
            throw new RefusedException(
                    file + " has no key" + (profiles.isEmpty() ? "" : " for " + profiles) + "; nothing was written");
        }
        return values;
    }

    /** No difference shows it if the file has the temporary value itself, as an export does. */
    private void warnOfTemporaryValues(Confab confab, Map<String, String> values) {
        for (Pending pending : confab.pending()) {
            if (pending instanceof Pending.Expiry expiry
                    && expiry.namespace().equals(namespace)
                    && values.containsKey(expiry.key())) {
                program().warn(expiry.key() + " has a temporary value; the import makes the file's value permanent");
            }
        }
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
