package dev.confab.cli.sealing;

import dev.confab.cli.ProgramCommand;
import dev.confab.cli.RawOption;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.TextInput;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.ForceOption;
import dev.confab.format.ConfigFile;
import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.format.FileFault;
import dev.confab.internal.format.ForeignContent;
import dev.confab.internal.format.ForeignNotation;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.json.Json;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.text.Escapes;
import dev.confab.model.BreakingWriteException;
import dev.confab.sealing.PublicSealKey;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description =
                "Encrypts a value, or all values in a file, for a sealed namespace. Writes nothing to the cluster.",
        footer = {
            "  confab seal prod/acme/orders db.password",
            "  confab seal prod/acme/orders tls.key --file server.key --raw --public-key acme.pub",
            "  confab seal prod/acme/orders --values secrets.yml --public-key acme.pub",
            "",
            "--values keeps comments, so keep secrets out of them. With --raw, no line break follows the output."
        })
public final class SealCommand extends ProgramCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Where the values will be; they open only there.")
    private String namespace = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "KEY",
            description = "Asks for its value, and prints it sealed.")
    private @Nullable String key;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Where the value of KEY is, - for standard input; a single line loses its line break.")
    private @Nullable Path file;

    @Mixin
    private RawOption raw = new RawOption();

    @Option(
            names = "--values",
            paramLabel = "FILE",
            description =
                    "Properties, YAML or JSON, whose values are replaced in the file; - for standard input and output.")
    private @Nullable Path values;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Of --values: ${COMPLETION-CANDIDATES}; by the file's ending by default.")
    private @Nullable ConfigFormat format;

    @Option(
            names = "--public-key",
            paramLabel = "PEM",
            description = "Seal to this key without a cluster; by default to the cluster's present key.")
    private @Nullable Path publicKey;

    @Mixin
    private ForceOption force = new ForceOption();

    /** By layer; none without a cluster. */
    private final Map<String, Map<String, String>> rules = new HashMap<>();

    @Override
    public Integer call() {
        if ((key == null) == (values == null) || (values != null && file != null)) {
            throw new IllegalArgumentException(
                    "give a KEY to seal one value, or --values FILE to seal all values in a file, not both");
        }
        if (values != null && TextInput.isStandardInput(values) && program().isJson()) {
            throw new IllegalArgumentException("--values - prints the sealed file, so leave out --json");
        }
        if (values != null && raw.isGiven()) {
            throw new IllegalArgumentException("--raw is for the value of one KEY; leave it out with --values");
        }
        if (("/" + namespace + "/").contains("//")) {
            throw new IllegalArgumentException("a namespace must have no empty segment and no slash at its ends, was \""
                    + Escapes.line(namespace) + "\"; sealed values open only under the exact name");
        }
        PublicSealKey sealTo = publicKey != null
                ? PublicSealKey.pem(publicKey)
                : program().use(program().settings().url(), false, false, this::presentKey);
        Report report = values != null ? sealFile(sealer(sealTo), values) : sealValue(sealTo, String.valueOf(key));
        return finish(report.with("", Json.object("namespace", namespace, "keyId", sealTo.id())));
    }

    private PublicSealKey presentKey(ClusterClient cluster) {
        cluster.warnIfUnknown(namespace);
        LayerList.usual(namespace).forEach(layer -> rules.put(layer, cluster.readableRules(layer)));
        return cluster.sealKey(namespace).orElseThrow(() -> new RefusedException(SealingCommand.notSealed(namespace)));
    }

    private Sealer sealer(PublicSealKey sealTo) {
        Force waiver = force.get().and(raw.isGiven() ? Force.of(Code.PLACEHOLDER) : Force.NONE);
        return new Sealer(
                namespace, sealTo, new PlaintextChecks(namespace, waiver, raw.filter(), program()::warn), program());
    }

    private Report sealValue(PublicSealKey sealTo, String name) {
        String value = value(name);
        ForeignNotation.cipherWarning(namespace, name, value).ifPresent(program()::warn);
        Sealer sealer = sealer(sealTo);
        String sealed = sealer.seal(name, value);
        sealer.requireAllSealed(rules);
        // put --raw would keep a line break, and a sealed text must have none.
        return Report.done(raw.isGiven() ? sealed : sealed + "\n", Json.object("key", name, "sealedText", sealed));
    }

    private String value(String name) {
        if (file == null) {
            return program().console().askSecret(name);
        }
        String text = raw.read(
                file,
                program(),
                size -> {
                    throw new RefusedException("the value of " + name + " has " + size
                            + " bytes or more, which is too large to seal; make it smaller or split it");
                },
                "seal a file with the line " + name + "= by --values");
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("a value must be UTF-8 text, " + TextInput.name(file)
                    + " has zero bytes, as UTF-16 does; save it as UTF-8, or binary data as Base64");
        }
        return text;
    }

    private Report sealFile(Sealer sealer, Path source) {
        ConfigFormat its = TextInput.format(source, format);
        byte[] before = TextInput.bytes(source, program().console().in());
        byte[] after = sealedBytes(sealer, TextInput.name(source), before, its);
        sealer.requireAllSealed(rules);
        checkForeignValues(ParsedFile.read(TextInput.name(source), before, its));
        if (its == ConfigFormat.YAML) {
            sealer.warnOfComments(after);
        }
        if (TextInput.isStandardInput(source)) {
            program().console().out().writeBytes(after);
            return Report.NOTHING;
        }
        if (sealer.hasChanged()) {
            ConfigFile.replace(source, after);
        }
        return sealer.report(source);
    }

    /** Once they are sealed, no plan or file source can see them. */
    private void checkForeignValues(ParsedFile file) {
        List<FileFault> faults = file.allForeignValues()
                .faults(namespace, layer -> Schema.read(new TreeMap<>(rules.getOrDefault(layer, Map.of()))));
        List<FileFault> refusals = FileFault.refusals(faults, force.get(), program()::warn);
        if (!refusals.isEmpty()) {
            throw new BreakingWriteException(
                    refusals.stream().map(FileFault::finding).toList());
        }
    }

    private byte[] sealedBytes(Sealer sealer, String name, byte[] bytes, ConfigFormat its) {
        BinaryOperator<String> seal = its == ConfigFormat.PROPERTIES ? sealer::sealProperty : sealer::seal;
        ForeignContent.fileWarning(name, bytes).ifPresent(program()::warn);
        try {
            return ConfigFile.replaceValues(name, bytes, its, seal);
        } catch (ConfigFormatException e) {
            String place = e.line() == 0 ? e.source() : e.source() + ":" + e.line() + ":" + e.column();
            throw new RefusedException(place + ": " + e.reason() + "; fix the file, nothing was sealed");
        }
    }
}
