package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.access.AccessMode;
import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows who changed what, when and why, newest first: a key, a namespace or all.",
        footer = {"", "Example:", "  confab history prod/acme/orders checkout.timeout"})
final class HistoryCommand extends ClusterCommand {

    /** Of a change of more keys the table shows no more; {@code --json} has all. */
    private static final int KEYS_SHOWN = 10;

    private static final String GRANT = "grant";

    /** What the audit has in place of a value under a sealed prefix. */
    private static final Pattern PLACEHOLDER = Pattern.compile("<sealed:[0-9a-f]{16}>|<not sealed yet>");

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAMESPACE")
    private @Nullable String namespace;

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY")
    private @Nullable String key;

    @Option(
            names = {"-n", "--last"},
            paramLabel = "N",
            description = "How many changes, 1 to 1000; 20 by default.")
    private int last = 20;

    private final Table table = new Table("REVISION", "TIME", "AUTHOR", "REASON", "CHANGE");

    @Override
    Report run(Confab confab) {
        awaitHistory(confab);
        HistoryRange range = HistoryRange.last(last);
        List<Map<String, Object>> commits = namespace == null
                ? confab.audit(range).entries().stream().map(this::entry).toList()
                : commits(page(confab.map(namespace), range), Secrets.of(confab, namespace));
        return Report.done(table.toString(), Json.object("commits", commits));
    }

    private HistoryPage page(ConfigMap map, HistoryRange range) {
        return key == null ? map.history(range) : map.history(key, range);
    }

    private List<Map<String, Object>> commits(HistoryPage page, Secrets secrets) {
        return page.commits().stream().map(commit -> commit(commit, secrets)).toList();
    }

    private Map<String, Object> commit(PastCommit commit, Secrets secrets) {
        List<String> sentences = new ArrayList<>();
        List<Map<String, Object>> changes = new ArrayList<>();
        commit.changes().forEach(step -> {
            sentences.add(secrets.sentence(step.key(), step.oldValue(), step.newValue()));
            changes.add(secrets.change(step.key(), step.oldValue(), step.newValue()));
        });
        String undone = commit.rolledBackBy().isPresent()
                ? " (undone by " + commit.rolledBackBy().getAsLong() + ")"
                : "";
        rows(commit.revision(), commit.time(), commit.author(), commit.reason() + undone, sentences);
        return Json.object(
                "revision", commit.revision(),
                "time", commit.time(),
                "author", commit.author(),
                "node", commit.node(),
                "reason", commit.reason(),
                "rolledBackBy",
                        commit.rolledBackBy().isPresent()
                                ? commit.rolledBackBy().getAsLong()
                                : null,
                "changes", changes);
    }

    private Map<String, Object> entry(AuditEntry entry) {
        List<String> sentences = new ArrayList<>();
        List<Map<String, Object>> changes = new ArrayList<>();
        entry.changes().forEach(change -> {
            sentences.add(sentence(change));
            Map<String, Object> json = Json.object("what", change.what(), "namespace", change.namespace());
            json.putAll(
                    change.what().equals(GRANT) || hasOnlyPlaceholders(change)
                            ? Json.object("key", change.key(), "before", change.before(), "after", change.after())
                            : Secrets.GUESSED.change(change.key(), change.before(), change.after()));
            changes.add(json);
        });
        rows(entry.revision(), entry.time(), entry.author(), entry.reason(), sentences);
        return Json.object(
                "revision", entry.revision(),
                "time", entry.time(),
                "author", entry.author(),
                "node", entry.node(),
                "reason", entry.reason(),
                "changes", changes);
    }

    /** The key of a grant is a principal, so its name says nothing about secrets. */
    private static String sentence(AuditChange change) {
        if (change.what().equals(GRANT)) {
            return "grant on " + change.namespace() + " for " + change.key() + step(change, "none");
        } else if (change.what().equals("access-mode")) {
            return "access mode" + step(change, AccessMode.OFF.name());
        } else if (change.what().equals("seal")) {
            return "key of " + change.namespace() + step(change, "none");
        }
        String what = change.what().equals("value") ? "" : change.what() + " ";
        return what + change.namespace() + " "
                + (hasOnlyPlaceholders(change)
                        ? Secrets.plainSentence(change.key(), change.before(), change.after())
                        : Secrets.GUESSED.sentence(change.key(), change.before(), change.after()));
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
    private void rows(long revision, Instant time, String author, String reason, List<String> sentences) {
        int shown = Math.min(sentences.size(), KEYS_SHOWN);
        table.row(revision, time.truncatedTo(ChronoUnit.SECONDS), author, reason, shown == 0 ? "" : sentences.get(0));
        for (int i = 1; i < shown; i++) {
            table.row("", "", "", "", sentences.get(i));
        }
        if (sentences.size() > shown) {
            table.row("", "", "", "", "and " + (sentences.size() - shown) + " more");
        }
    }
}
