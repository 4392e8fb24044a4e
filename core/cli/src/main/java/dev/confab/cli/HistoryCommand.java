package dev.confab.cli;

import dev.confab.access.AccessMode;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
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
    Report run(ClusterClient cluster) {
        cluster.awaitHistory();
        String name = namespace;
        JsonObject page = cluster.send((name == null
                        ? ApiRequest.get("history")
                        : ApiRequest.inNamespace("GET", "history", name).withText("key", key))
                .with("last", last));
        List<Map<String, Object>> commits = page.objects("commits").stream()
                .map(commit -> name == null ? entry(commit) : commit(name, commit, Secrets.of(page.is("sealed"))))
                .toList();
        return Report.done(table.toString(), Json.object("commits", commits));
    }

    /** The time of a commit in whole seconds. */
    static String timeInSeconds(JsonObject commit) {
        return Instant.parse(commit.text("time"))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }

    private Map<String, Object> commit(String name, JsonObject commit, Secrets secrets) {
        List<String> sentences = new ArrayList<>();
        List<Map<String, Object>> changes = new ArrayList<>();
        for (JsonObject change : commit.objects("changes")) {
            ValueChange step = ValueChange.of(change).opened(name, secrets, program());
            sentences.add(secrets.sentence(step.key(), step.before(), step.after()));
            changes.add(secrets.change(step.key(), step.before(), step.after()));
        }
        rows(
                commit,
                commit.findText("rolledBackBy")
                        .map(revision -> " (undone by " + revision + ")")
                        .orElse(""),
                sentences);
        Map<String, Object> json = commit.select("revision", "time", "author", "node", "reason", "rolledBackBy");
        json.put("changes", changes);
        return json;
    }

    private Map<String, Object> entry(JsonObject entry) {
        List<String> sentences = new ArrayList<>();
        List<Map<String, Object>> changes = new ArrayList<>();
        for (JsonObject change : entry.objects("changes")) {
            ValueChange step = ValueChange.of(change);
            sentences.add(sentence(change.text("what"), change.text("namespace"), step));
            Map<String, Object> json = change.select("what", "namespace");
            json.putAll(
                    change.text("what").equals(GRANT) || hasOnlyPlaceholders(step)
                            ? change.select("key", "before", "after")
                            : Secrets.GUESSED.change(step.key(), step.before(), step.after()));
            changes.add(json);
        }
        rows(entry, "", sentences);
        Map<String, Object> json = entry.select("revision", "time", "author", "node", "reason");
        json.put("changes", changes);
        return json;
    }

    /** The key of a grant is a principal, so its name says nothing about secrets. */
    private static String sentence(String what, String name, ValueChange change) {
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

    private static boolean hasOnlyPlaceholders(ValueChange change) {
        List<String> texts =
                Stream.concat(change.before().stream(), change.after().stream()).toList();
        return !texts.isEmpty() && texts.stream().allMatch(PLACEHOLDER.asMatchPredicate());
    }

    private static String step(ValueChange change, String absent) {
        return ": " + change.before().orElse(absent) + " -> " + change.after().orElse(absent);
    }

    /** A row for each key; the first one also says who, when and why. */
    private void rows(JsonObject commit, String note, List<String> sentences) {
        int shown = Math.min(sentences.size(), KEYS_SHOWN);
        table.row(
                commit.number("revision"),
                timeInSeconds(commit),
                commit.text("author"),
                commit.text("reason") + note,
                shown == 0 ? "" : sentences.get(0));
        for (int i = 1; i < shown; i++) {
            table.row("", "", "", "", sentences.get(i));
        }
        if (sentences.size() > shown) {
            table.row("", "", "", "", "and " + (sentences.size() - shown) + " more");
        }
    }
}
