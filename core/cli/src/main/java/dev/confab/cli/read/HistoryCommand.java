package dev.confab.cli.read;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.PastMoment;
import dev.confab.cli.Report;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.text.ShellLine;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows who changed what, when and why, newest first: a key, a namespace or all.",
        footer = {
            "  confab history prod/acme/orders checkout.timeout",
            "  confab history --in prod --since \"365d ago\"",
            "",
            "--in shows a scheduled change when it takes effect, and a rollout when its candidates change."
        })
public final class HistoryCommand extends ClusterCommand {

    /** Of a change of more keys the table shows no more; {@code --json} and {@code --since} have all. */
    private static final int KEYS_SHOWN = 10;

    private static final int COMMITS_SHOWN = 20;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAMESPACE", description = "Such as prod/acme/orders.")
    private @Nullable String namespace;

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "Such as checkout.timeout.")
    private @Nullable String key;

    @Option(
            names = {"-n", "--last"},
            paramLabel = "N",
            description = "How many changes; 20 by default, and all with --since.")
    private @Nullable Integer last;

    @Mixin
    private final SecretsOption secretsOption = new SecretsOption();

    @Option(names = "--since", paramLabel = "MOMENT", description = "The changes after " + PastMoment.SYNTAX + ".")
    private @Nullable String moment;

    @Option(names = "--until", paramLabel = "MOMENT", description = "The changes up to that moment, as for --since.")
    private @Nullable String until;

    @Option(
            names = "--author",
            paramLabel = "TEXT",
            description = "Only the changes whose author contains this text, in any case.")
    private @Nullable String author;

    @Option(
            names = "--in",
            paramLabel = "PREFIX",
            description = "In place of NAMESPACE: this namespace and those below it.")
    private @Nullable String prefix;

    @Option(
            names = "--lines",
            description = "Print the changed lines of texts, which may show secrets; by default they are counted.")
    private boolean isShowingLines;

    @Override
    protected void prepare() {
        if (last != null && last < 1) {
            throw new IllegalArgumentException("--last must be at least 1, was " + last);
        }
        if (author != null && author.isBlank()) {
            throw new IllegalArgumentException("--author must be a part of a name, was empty");
        }
        if (namespace != null && prefix != null) {
            throw new IllegalArgumentException("expected either NAMESPACE or --in, found both");
        }
    }

    @Override
    protected Report run(ClusterClient cluster) {
        Subtree tree = prefix == null ? null : Subtree.parse(prefix);
        String labelled = tree == null ? namespace : tree.root();
        Since since = moment == null ? Since.EVER : Since.of(cluster, labelled, moment);
        CommitFilter filter = filter(cluster, labelled);
        if (filter.revision().orElse(Long.MAX_VALUE) < since.revision()
                || filter.time().orElse(Instant.MAX).isBefore(since.time())) {
            throw new IllegalArgumentException("--until " + until + " is before --since " + moment + "; swap them");
        }
        cluster.awaitHistory();
        if (moment != null) {
            since.warning(moment, cluster.lastHead().revision(), Instant.now()).ifPresent(program()::warn);
        }
        HistoryOutput output = new HistoryOutput(program(), layout(), secretsOption);
        HistoryWalk walk = new HistoryWalk(cluster, output, since, filter, commitsMax());
        try {
            if (namespace != null) {
                Subtree.warnOfThoseBelow(
                        cluster,
                        List.of(namespace),
                        "to include them: " + ShellLine.of("confab history --in", namespace));
                walk.readNamespace(namespace, key);
            } else {
                Optional.ofNullable(tree).ifPresent(given -> given.expectNamespaces(cluster));
                walk.readAudit(tree);
            }
        } catch (RuntimeException e) {
            output.abort();
            throw e;
        }
        output.finish(walk.holes());
        walk.omissions().forEach(program()::warn);
        if (last == null && walk.isAtLimit()) {
            program()
                    .complain(
                            "these are the last " + COMMITS_SHOWN + " changes; for older ones, give --last or --since");
        }
        return Report.NOTHING;
    }

    /** A label is one of that namespace. */
    private CommitFilter filter(ClusterClient cluster, @Nullable String labelled) {
        Optional<String> end =
                Optional.ofNullable(until).map(text -> PastMoment.revisionOrTime(cluster, labelled, "--until", text));
        Optional<Long> revision = end.filter(text -> text.matches("\\d+")).map(Long::parseLong);
        return new CommitFilter(
                Objects.requireNonNullElse(author, ""),
                revision,
                end.filter(text -> revision.isEmpty()).map(PastMoment::instant));
    }

    private int commitsMax() {
        return Objects.requireNonNullElse(last, moment == null ? COMMITS_SHOWN : Integer.MAX_VALUE);
    }

    private HistoryOutput.Layout layout() {
        String jsonCommand = "confab history --json"
                + (prefix == null ? "" : " " + ShellLine.of("--in", prefix))
                + (author == null ? "" : " " + ShellLine.of("--author", author))
                + (until == null ? "" : " " + ShellLine.of("--until", until))
                + (moment == null ? " -n " + commitsMax() : " " + ShellLine.of("--since", moment));
        return new HistoryOutput.Layout(moment == null ? KEYS_SHOWN : Integer.MAX_VALUE, isShowingLines, jsonCommand);
    }

    /** The time of a commit in whole seconds. */
    static String inSeconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
