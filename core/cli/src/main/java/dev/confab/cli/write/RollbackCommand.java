package dev.confab.cli.write;

import dev.confab.cli.Failure;
import dev.confab.cli.PastMoment;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.read.Subtree;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.RollbackBody;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import dev.confab.internal.write.ClientLists;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Returns a namespace, or some of its keys, to an earlier state, as one new change.",
        footer = {"  confab rollback prod/acme/orders --to \"30m ago\" --preview"})
public final class RollbackCommand extends NamespaceWriteCommand {

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY", description = "These keys only.")
    private List<String> keys = List.of();

    @Option(names = "--list", paramLabel = "NAME", description = "That list only, as a whole; may be repeated.")
    private List<String> lists = List.of();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "MOMENT",
            description = "Required: " + PastMoment.ROLLBACK_SYNTAX + ".")
    private String moment = "";

    @Option(names = "--with-rules", description = "Roll back the schema too.")
    private boolean isWithRules;

    @Option(names = "--preview", description = "Show what would change and write nothing.")
    private boolean isPreview;

    @Mixin
    private Approval approval = new Approval();

    /** A label may need a key that nothing else has any more. */
    @Override
    protected KeyCheck keyCheck() {
        return KeyCheck.ON_FAILURE;
    }

    @Override
    protected Report run(ClusterClient cluster) {
        cluster.awaitHistory();
        String fixed = PastMoment.fixed(moment);
        // A label is looked up now, since it may be moved while the question waits.
        String to = Objects.toString(cluster.labels(namespace).labels().get(fixed), fixed);
        if (PastMoment.isDate(to)) {
            throw new IllegalArgumentException(namespace + " has no revision label " + to
                    + ", and a rollback takes no date without a time; write one as " + to + "T00:00:00Z");
        }
        List<String> named = Stream.concat(keys.stream(), lists.stream().map(ClientLists::whole))
                .toList();
        ApiRequest write = inNamespace("POST", "rollbacks")
                .withBody(new RollbackBody(to, named.isEmpty() ? Optional.empty() : Optional.of(named), isWithRules));
        Subtree.warnOfThoseBelow(
                cluster,
                List.of(namespace),
                "roll back each by itself; to see which have changed: "
                        + ShellLine.of("confab diff", "--below", List.of(namespace, to)));
        if (isPreview) {
            DryRunView dryRun = cluster.dryRun(write);
            String advice = DryRunReport.refusal(dryRun)
                    .flatMap(refusal -> advice(refusal, to))
                    .orElse("");
            return DryRunReport.of(cluster.program(), dryRun).with(advice, Map.of());
        }
        try {
            return report(cluster, approval.write(cluster, namespace, write));
        } catch (Problem refusal) {
            throw advice(refusal, to)
                    .<RuntimeException>map(
                            advice -> new RefusedException(Failure.text(refusal) + "\n" + advice.strip()))
                    .orElse(refusal);
        }
    }

    /** Restored values are checked like new ones, also those that had stayed beside a forced rule. */
    private Optional<String> advice(Problem refusal, String to) {
        if (refusal.type() != Problem.Type.INVALID_VALUE || Failure.needsKey(refusal)) {
            return Optional.empty();
        }
        Stream<String> rules = refusal.details(Problem.Invalid.class).violations().stream()
                .map(violation -> violation.toViolation().rule())
                .distinct();
        String remove = ShellLine.of(
                "confab schema remove",
                "--yes",
                Stream.concat(Stream.of(namespace), rules).toList());
        String save = ShellLine.of("confab schema", "--with-secrets", List.of(namespace)) + " > saved.schema";
        String restore = ShellLine.of("confab schema set", "--force=stored-value", List.of(namespace, "saved.schema"));
        boolean isWhole = keys.isEmpty() && lists.isEmpty();
        String again = isWhole
                ? ShellLine.of("confab rollback", "--to " + ShellLine.of("", to), List.of(namespace))
                : "(this rollback again)";
        String lead = !isWhole
                ? "a rollback of keys leaves the rules alone; to get through, remove them for a moment:"
                : isWithRules
                        ? "those values already broke the rules at that revision; to get through, remove the rules for a moment:"
                        : "to get through, add --with-rules, or remove the rules for a moment:";
        return Optional.of(Escapes.lines(Stream.concat(
                Stream.of(lead), Stream.of(save, remove, again, restore).map(line -> "  " + line))));
    }
}
