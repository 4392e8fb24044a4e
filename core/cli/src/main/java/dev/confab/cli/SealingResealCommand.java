package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ResealResult;
import dev.confab.Sealing;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import dev.confab.internal.text.Escapes;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.NoQuorumException;
import dev.confab.sealing.PublicSealKey;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "reseal",
        description = "Encrypts the present values of a prefix to its present key. Exits with 1 if some are left.",
        footer = {"", "Example:", "  confab sealing reseal prod/acme --key-file old.key"})
final class SealingResealCommand extends AdminCommand {

    @Parameters(paramLabel = "PREFIX", description = "As sealing lists it, or a namespace below it.")
    private String prefix = "";

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    /** A line that names this command. */
    static String advice(String prefix, boolean needsOldKey) {
        return "to encrypt all values to the present key: confab sealing reseal " + Escapes.line(prefix)
                + (needsOldKey ? " --key-file OLD_KEY" : "") + "\n";
    }

    @Override
    Report run(Confab confab, Author author) {
        Sealing sealing = writeOptions.sealing(author, prefix);
        PublicSealKey key = SealingCommand.presentKey(confab, prefix);
        if (SealingCommand.maps(confab, prefix).findAny().isEmpty()) {
            program().warn("there is no namespace at or below " + prefix + " (confab get lists the namespaces)");
        }
        String effect = Escapes.line("this writes the values of " + prefix
                + " again: only nodes with the private key of " + key.id() + " can read them then");
        approval.confirm(program().console(), effect, effect + "\nDo all readers have that key?");
        try {
            return report(await(sealing.reseal()));
        } catch (NoQuorumException | IndeterminateWriteException e) {
            program().warn("some values may be resealed; if they were plaintext, change these secrets all the same");
            throw e;
        }
    }

    private Report report(ResealResult result) {
        result.warning().ifPresent(program()::warn);
        String left = Stream.concat(result.skipped().stream(), result.pending().stream())
                .map(value -> "left: " + Escapes.line(value.toString()) + "\n")
                .collect(Collectors.joining());
        String needed = result.oldKeysNeeded().isEmpty()
                ? ""
                : "readers still need the keys " + String.join(", ", result.oldKeysNeeded()) + "\n";
        return new Report(
                result.isComplete() ? ExitCode.DONE : ExitCode.REFUSED,
                "values resealed to " + result.keyId() + ": "
                        + result.rewritten().size() + "\n",
                left + needed,
                Json.object(
                        "prefix", prefix,
                        "keyId", result.keyId(),
                        "complete", result.isComplete(),
                        "rewritten", json(result.rewritten()),
                        "skipped", json(result.skipped()),
                        "pending", json(result.pending()),
                        "oldKeysNeeded", result.oldKeysNeeded()));
    }

    private static List<Members> json(List<ResealResult.Value> values) {
        return values.stream()
                .map(value -> Json.object(
                        "namespace", value.namespace(),
                        "key", value.key(),
                        "keyId", value.keyId(),
                        "note", value.note().isEmpty() ? null : value.note()))
                .toList();
    }
}
