package dev.confab.cli.read;

import dev.confab.access.AccessMode;
import dev.confab.cli.ClusterCommand;
import dev.confab.cli.Diff;
import dev.confab.cli.DiffContext;
import dev.confab.cli.Report;
import dev.confab.cli.Secrets;
import dev.confab.cli.Table;
import dev.confab.cli.TextChange;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.history.AuditChange;
import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.CommitPage;
import dev.confab.internal.api.message.HistoryMessages.CommitView;
import dev.confab.internal.api.message.HistoryMessages.Hole;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import dev.confab.internal.text.ShellLine;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows who changed what, when and why, newest first: a key, a namespace or all.",
        footer = "  confab history prod/acme/orders checkout.timeout")
public final class HistoryCommand extends ClusterCommand {

    /** Of a change of more keys the table shows no more; {@code --json} has all. */
    private static final int KEYS_SHOWN = 10;

    private static final String GRANT = "grant";

    /** What the audit has in place of a value under a sealed prefix. */
    private static final Pattern PLACEHOLDER = Pattern.compile("<sealed:[0-9a-f]{16}>|<not sealed yet>");

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAMESPACE", description = "Such as prod/acme/orders.")
    private @Nullable String namespace;

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "Such as checkout.timeout.")
    private @Nullable String key;

    @Option(
            names = {"-n", "--last"},
            paramLabel = "N",
            description = "How many changes, 1 to 1000; 20 by default.")
    private int last = 20;

    @Option(
            names = "--lines",
            description = "Print the changed lines of texts, which may show secrets; by default they are counted.")
    private boolean isShowingLines;

    private final Table table = new Table("REVISION", "TIME", "AUTHOR", "REASON", "CHANGE");

    @Override
    protected Report run(ClusterClient cluster) {
        cluster.awaitHistory();
        String name = namespace;
        List<Members> commits = new ArrayList<>();
        ApiRequest all = (name == null
                        ? ApiRequest.get("history")
                        : ApiRequest.inNamespace("GET", "history", name).withText("key", key))
                .withIfKnown("pageBytes", ClusterClient.PAGE_BYTES);
        Set<Hole> holes = new LinkedHashSet<>();
        Optional<Long> next = Optional.empty();
        do {
            ApiRequest request = all.with("last", last - commits.size()).with("upTo", next.orElse(null));
            if (name == null) {
                AuditView page = cluster.send(request, AuditView.class);
                page.commits().forEach(commit -> commits.add(entry(commit)));
                holes.addAll(page.holes());
                next = page.next();
            } else {
                CommitPage page = cluster.send(request, CommitPage.class);
                page.commits().forEach(commit -> commits.add(commit(name, commit, Secrets.of(page.sealed()))));
                holes.addAll(page.holes());
                next = page.next();
            }
        } while (next.isPresent() && commits.size() < last);
        return Report.done(table.toString(), Json.object("commits", commits))
                .withWarnings(holes.stream()
                        .map(hole -> "the history lacks revisions " + hole.from() + " to " + hole.to()
                                + "; another node may have them")
                        .toList());
    }

    /** The time of a commit in whole seconds. */
    static String inSeconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private Members commit(String name, CommitView commit, Secrets secrets) {
        List<ChangeView> steps = commit.changes().stream()
                .map(change -> program().keyFiles().open(name, secrets, change))
                .toList();
        String note = commit.rolledBackBy()
                .map(revision -> " (undone by " + revision + ")")
                .orElse("");
        rows(
                List.of(commit.revision(), inSeconds(commit.time()), commit.author(), commit.reason() + note),
                Stream.concat(
                                steps.stream().map(step -> valueRow(name, commit.revision(), step, secrets)),
                                Diff.sentences(commit.moves(), commit.expiries())
                                        .map(HistoryRow::of))
                        .toList());
        return Json.copyOf(commit)
                .with(
                        "changes",
                        steps.stream()
                                .map(step -> secrets.change(step.key(), step.before(), step.after()))
                                .toList());
    }

    private Members entry(AuditedCommit entry) {
        rows(
                List.of(entry.revision(), inSeconds(entry.time()), entry.author(), entry.reason()),
                Stream.concat(
                                entry.changes().stream()
                                        .filter(change -> !change.what().equals("order"))
                                        .map(change -> row(entry.revision(), change)),
                                entry.movesByNamespace().entrySet().stream()
                                        .flatMap(moves -> Diff.sentences(moves.getValue(), List.of())
                                                .map(line -> HistoryRow.of(moves.getKey() + " " + line))))
                        .toList());
        return Json.copyOf(entry)
                .with(
                        "changes",
                        entry.changes().stream().map(HistoryCommand::json).toList());
    }

    private static Members json(AuditChange change) {
        return change.what().equals(GRANT) || hasOnlyPlaceholders(change)
                ? Json.copyOf(change)
                : Json.copyOf(change).withAll(Secrets.GUESSED.change(change.key(), change.before(), change.after()));
    }

    private HistoryRow row(long revision, AuditChange change) {
        ChangeView values = new ChangeView(change.key(), change.before(), change.after());
        if (change.what().equals("value") && !hasOnlyPlaceholders(change)) {
            return valueRow(change.namespace(), revision, values, Secrets.GUESSED)
                    .withPrefix(change.namespace());
        }
        if (change.what().equals("candidate") && TextChange.isShownByLine(values, Secrets.GUESSED)) {
            return textRow(values, "confab history --json -n " + last).withPrefix("candidate " + change.namespace());
        }
        return HistoryRow.of(sentence(change));
    }

    private HistoryRow valueRow(String name, long revision, ChangeView change, Secrets secrets) {
        return TextChange.isShownByLine(change, secrets)
                ? textRow(
                        change, ShellLine.of("confab diff", name, Long.toString(revision - 1), Long.toString(revision)))
                : HistoryRow.of(secrets.sentence(change.key(), change.before(), change.after()));
    }

    private HistoryRow textRow(ChangeView text, String command) {
        return isShowingLines ? HistoryRow.ofLines(text, DiffContext.of(program()), command) : HistoryRow.ofCount(text);
    }

    /** The key of a grant is a principal, so its name says nothing about secrets. */
    private static String sentence(AuditChange change) {
        String what = change.what();
        String name = change.namespace();
        return switch (what) {
            case GRANT -> "grant on " + name + " for " + change.key() + step(change, "none");
            case "access-mode" -> "access mode" + step(change, AccessMode.OFF.name());
            case "seal" -> "key of " + name + step(change, "none");
            default ->
                (what.equals("value") ? "" : what + " ") + name + " "
                        + (hasOnlyPlaceholders(change)
                                ? Secrets.plainSentence(change.key(), change.before(), change.after())
                                : Secrets.GUESSED.sentence(change.key(), change.before(), change.after()));
        };
    }

    private static boolean hasOnlyPlaceholders(AuditChange change) {
        List<String> texts =
                Stream.concat(change.before().stream(), change.after().stream()).toList();
        return !texts.isEmpty() && texts.stream().allMatch(PLACEHOLDER.asMatchPredicate());
    }

    private static String step(AuditChange change, String absent) {
        return ": " + change.before().orElse(absent) + " -> " + change.after().orElse(absent);
    }

    /** A row for each key; the first one also says who, when and why. */
    private void rows(List<Object> cause, List<HistoryRow> changes) {
        if (program().isJson()) {
            return; // saves comparing the texts
        }
        List<HistoryRow> rows = changes.isEmpty() ? List.of(HistoryRow.of("(no key changed or moved)")) : changes;
        List<Object> first = cause;
        for (HistoryRow row : rows.subList(0, Math.min(rows.size(), KEYS_SHOWN))) {
            table.row(Stream.concat(first.stream(), Stream.of(row.sentence())).toArray());
            table.below(row.details().get());
            first = List.of("", "", "", "");
        }
        if (rows.size() > KEYS_SHOWN) {
            table.row("", "", "", "", "and " + (rows.size() - KEYS_SHOWN) + " more");
        }
    }
}
