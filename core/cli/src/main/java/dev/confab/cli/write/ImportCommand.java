package dev.confab.cli.write;

import dev.confab.cli.Diff;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.TextInput;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.input.ImportFormat;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.cli.types.CommentRules;
import dev.confab.cli.types.ImportWithRules;
import dev.confab.cli.types.ImportWithRules.Kept;
import dev.confab.cli.types.ImportedFile;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.ImportBody;
import dev.confab.internal.format.FileComments;
import dev.confab.internal.format.FileText;
import dev.confab.internal.format.ForeignContent;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.model.ImportMode;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Imports a properties, YAML, JSON, HOCON or .env file as one change. Shows the difference first.",
        footer = "  confab import prod/acme/orders application.yml --profile prod --dry-run")
public final class ImportCommand extends NamespaceWriteCommand {

    @Parameters(index = "1", paramLabel = "FILE", description = "- for standard input, with --format.")
    private Path file = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES}; by the file's ending by default.")
    private @Nullable ImportFormat format;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Of a file without a byte order mark, such as GBK or ISO-8859-1; UTF-8 by default.")
    private String encoding = "UTF-8";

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

    @Option(names = "--keep-comments", description = "Store the comment above or beside a key as its description.")
    private boolean isKeepingComments;

    @Option(names = "--dry-run", description = "Show what would change, and why it would be refused; write nothing.")
    private boolean isDryRun;

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Override
    protected Report run(ClusterClient cluster) {
        sealed.check(cluster, namespace);
        if (isKeepingComments) {
            requireNoSeal(cluster);
        }
        ImportedFile imported = read();
        FileRefusals ofFile = new FileRefusals(cluster, force.get());
        ofFile.checkImport(imported, namespace, isReplacing ? ImportMode.REPLACE : ImportMode.MERGE, isDryRun);
        return importFile(cluster, imported, ofFile).withFindings(ofFile.findings());
    }

    private Report importFile(ClusterClient cluster, ImportedFile imported, FileRefusals ofFile) {
        Map<String, String> values = imported.values();
        SealedOption.warnOfSealedTexts(cluster, namespace, values);
        Map<String, ?> dropped = isKeepingComments ? Map.of() : warnOfLostComments(cluster, imported);
        if (isKeepingTypes || isKeepingComments || mustCompareSealedValues(cluster)) {
            return importWithRules(cluster, imported, ofFile).with("", dropped);
        }
        imported.warnOfLostTypes(cluster, namespace);
        return importValues(cluster, values, ofFile).with("", dropped);
    }

    /** Sealing gives a new text each time, so the node could not recognize a value that a step took away or an expiry restores. */
    private boolean mustCompareSealedValues(ClusterClient cluster) {
        return cluster.member().isEmpty()
                && cluster.sealKey(namespace).isPresent()
                && !(ImportWithRules.openSteps(cluster, namespace).steps().isEmpty()
                        && ImportWithRules.beneath(cluster, namespace).isEmpty());
    }

    private void requireNoSeal(ClusterClient cluster) {
        if (!isDryRun) {
            cluster.sync(); // a lagging node may not know of the seal
        }
        if (cluster.sealKey(namespace).isPresent()) {
            throw new RefusedException(namespace + " is under a sealed prefix, and descriptions are not encrypted;"
                    + " nothing was written. Leave out --keep-comments");
        }
    }

    /** Returns the notice as JSON. With {@code --json} it prints nothing, since a script may parse both streams as one. */
    private Map<String, ?> warnOfLostComments(ClusterClient cluster, ImportedFile imported) {
        FileComments comments = imported.comments();
        if (comments.count() == 0) {
            return Map.of();
        }
        if (!program().isJson()) {
            boolean canKeep =
                    !comments.byKey().isEmpty() && cluster.sealKey(namespace).isEmpty();
            program()
                    .warn("the import drops the file's comments"
                            + (canKeep ? "; --keep-comments stores those of keys as their descriptions" : ""));
        }
        return Json.object("droppedComments", comments.count());
    }

    private Report importValues(ClusterClient cluster, Map<String, String> values, FileRefusals ofFile) {
        ClusterClient.Outgoing outgoing = cluster.sealIfNeeded(namespace, values, isReplacing);
        ApiRequest write = inNamespace(isReplacing ? "PUT" : "PATCH", "namespaces")
                .withBody(new ImportBody(outgoing.checked(isDryRun)));
        if (isDryRun) {
            return DryRunReport.of(cluster.program(), ofFile.addTo(cluster.dryRun(write)), outgoing.refusal());
        }
        if (!isReplacing) {
            approval.limitToNamedKeys();
        }
        return commit(cluster, write, values);
    }

    private Report commit(ClusterClient cluster, ApiRequest write, Map<String, String> values) {
        return report(
                cluster, approval.write(cluster, namespace, write), key -> isReplacing || values.containsKey(key));
    }

    /** The rules depend on what was read, so after a conflict it starts again, unless a person has approved them. */
    private Report importWithRules(ClusterClient cluster, ImportedFile imported, FileRefusals ofFile) {
        for (int attempt = 1; ; attempt++) {
            if (!isDryRun) {
                cluster.sync(); // what a lagging node has would end in a conflict
            }
            ImportWithRules planned =
                    new ImportWithRules(cluster, namespace, imported, kept(), isReplacing, force.get());
            if (attempt == 1) {
                planned.warnings().forEach(program()::warn);
                planned.comments().ifPresent(this::summarize);
            }
            try {
                return write(cluster, planned, imported.values(), ofFile)
                        .with("", planned.comments().map(CommentRules::json).orElse(Map.of()));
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

    private Set<Kept> kept() {
        Set<Kept> kept = EnumSet.noneOf(Kept.class);
        if (isKeepingTypes) {
            kept.add(Kept.TYPES);
        }
        if (isKeepingComments) {
            kept.add(Kept.COMMENTS);
        }
        return kept;
    }

    private void summarize(CommentRules comments) {
        if (!program().isJson()) {
            comments.summary().forEach(line -> program().complain(Escapes.line(line)));
        }
    }

    private Report write(
            ClusterClient cluster, ImportWithRules planned, Map<String, String> values, FileRefusals ofFile) {
        ClusterClient.Outgoing outgoing = planned.outgoing();
        ApiRequest write = withOptions(planned.request(outgoing.checked(isDryRun)));
        if (isDryRun) {
            DryRunView dryRun = ofFile.addTo(cluster.dryRun(write));
            return DryRunReport.of(cluster.program(), dryRun, outgoing.refusal())
                    .with("", changesAndRules(dryRun.differences()));
        }
        return commit(cluster, write, values);
    }

    /** A rule has the name of its key, so a script could not tell them apart in one list. */
    private Map<String, ?> changesAndRules(List<DifferenceView> differences) {
        var values = differences.stream().filter(diff -> diff.namespace().equals(namespace));
        var rules = differences.stream().filter(diff -> !diff.namespace().equals(namespace));
        return Json.object("changes", Diff.json(values.toList()), "rules", Diff.json(rules.toList()));
    }

    private Charset charset() {
        try {
            return Charset.forName(encoding);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "--encoding must name an encoding that this Java has, such as GBK, Shift_JIS,"
                            + " windows-1252 or ISO-8859-1, was " + Escapes.json(encoding),
                    e);
        }
    }

    /** What takes the place of all must not be empty: the file may have been cut off. */
    private ImportedFile read() {
        byte[] bytes = TextInput.bytes(file, program().console().in());
        ImportFormat written = format == null ? ImportFormat.of(file) : format;
        ConfigFormat its = written.similar();
        if (isKeepingTypes && its == ConfigFormat.PROPERTIES) {
            throw new RefusedException(
                    "a .env or properties file has no types; nothing was written. Leave out --keep-types");
        }
        if (isKeepingComments && its == ConfigFormat.JSON) {
            throw new RefusedException(
                    "a JSON file has no comments, and HOCON's are not read; nothing was written. Leave out --keep-comments");
        }
        String name = TextInput.name(file);
        ForeignContent.fileWarning(name, bytes).ifPresent(program()::warn);
        String text = FileText.decode(
                name,
                bytes,
                charset(),
                ", or name its encoding with --encoding, such as GBK, windows-1252 or UTF-16LE");
        ParsedFile parsed = written.read(file, text, charset(), program()::warn);
        ImportedFile imported = ImportedFile.of(name, parsed, its, profiles);
        Map<String, String> values = imported.values();
        parsed.groupWarning(profiles).ifPresent(program()::warn);
        if (!profiles.isEmpty() && parsed.hasProfileDocuments()) {
            ProfileOrder.warning(parsed.values(List.of()), values).ifPresent(program()::warn);
        }
        if (values.isEmpty()) {
            throw new RefusedException(
                    file + " has no key" + (profiles.isEmpty() ? "" : " for " + profiles) + "; nothing was written");
        }
        return imported;
    }
}
