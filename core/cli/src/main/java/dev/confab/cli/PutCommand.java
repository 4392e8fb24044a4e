package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.DryRun;
import dev.confab.Transaction;
import dev.confab.model.LimitExceededException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Sets a key, now or later, for ever or for a time.",
        footer = {
            "",
            "Examples:",
            "  confab put prod/acme/orders checkout.timeout 300ms --because OPS-77",
            "  confab put prod/acme/orders checkout.limit 0 --for 30m",
            "  confab put prod/acme/orders banner --file banner.txt"
        })
final class PutCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1", paramLabel = "KEY")
    private String key = "";

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "Under a sealed prefix, leave it out to be asked for it.")
    private @Nullable String value;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Where the value is, - for standard input; a line break at its end is dropped.")
    private @Nullable Path file;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Bring back the value before it after that time: 30m, 8h.")
    private @Nullable Duration expiresAfter;

    @Option(names = "--at", paramLabel = "TIME", description = "Let it take effect at that time: 2026-12-24T18:00:00Z.")
    private @Nullable String effectiveAt;

    @Option(
            names = "--if-version",
            paramLabel = "N",
            description = "Only if the key still has that version, 0 for a new key; get --json tells it.")
    private @Nullable Long version;

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    @Override
    Report run(Confab confab, Author author) {
        if (effectiveAt != null && wait.isGiven()) {
            throw new IllegalArgumentException(
                    "--wait cannot wait for a value that takes effect later; leave out --wait or --at");
        }
        Transaction change = writeOptions.transaction(author);
        sealed.check(confab, namespace);
        String text = text(confab);
        SealedOption.warnOfSealedTexts(program(), confab, namespace, Map.of(key, text));
        if (expiresAfter == null) {
            change.put(namespace, key, text);
        } else {
            change.put(namespace, key, text, expiresAfter);
        }
        if (version != null) {
            change.ifVersion(namespace, key, version);
        }
        if (effectiveAt == null) {
            return wait.report(confab, program(), Written.keys(namespace, List.of(key), await(change.commit())));
        }
        List<String> aborted =
                change.effectiveAt(PastMoment.instant(effectiveAt)).dryRun().abortedRollouts();
        Report scheduled = Report.of(confab, namespace, await(change.commit()));
        return aborted.isEmpty() || scheduled.exitCode() != ExitCode.DONE
                ? scheduled
                : scheduled.with(
                        "when it takes effect, this aborts rollout " + String.join(", ", aborted)
                                + " if that is still open\n",
                        Json.object("abortedRolloutsWhenDue", aborted));
    }

    private String text(Confab confab) {
        if (value != null && file == null) {
            return value;
        }
        if (value == null && file != null) {
            String text = TextInput.value(file, program().console().in(), size -> requireSize(confab, size));
            if (text.isEmpty()) { // as after a failed command in a pipe
                program().warn(TextInput.name(file) + " is empty, so the value is the empty text");
            }
            return text;
        }
        if (value == null && confab.map(namespace).isSealed()) {
            return program().console().askSecret(key);
        }
        if (value == null && program().console().isTerminal()) {
            throw new IllegalArgumentException(
                    "a value or --file must be given, since only a sealed value is asked for: "
                            + SealingCommand.notSealed(namespace));
        }
        throw new IllegalArgumentException("a value must be given, or --file with the file that has it, not both;"
                + " put -- before a value that looks like an option");
    }

    /** Each cluster has its own limits, and a dry run tells them. */
    private void requireSize(Confab confab, int size) {
        DryRun trial =
                confab.transaction().put(namespace, key, " ".repeat(size)).dryRun();
        if (trial.failure().orElse(null) instanceof LimitExceededException exceeded) {
            throw new RefusedException(exceeded.limit() + " allows at most " + exceeded.max() + ", and the value of "
                    + key + " has " + size + " bytes or more; make it smaller or split it");
        }
    }
}
