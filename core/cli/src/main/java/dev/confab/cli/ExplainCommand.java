package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.Explanation;
import dev.confab.Explanation.Held;
import dev.confab.LayeredMap;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.internal.text.Escapes;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows from which layer an application gets a key, or each of its keys, and what that overrides.",
        footer = {
            "",
            "Example:",
            "  confab explain prod/acme/orders checkout.timeout",
            "",
            "The layers are prod/acme/orders, prod/acme, prod and global. What a process overrides itself is not shown."
        })
final class ExplainCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "The application's own, its highest layer.")
    private String namespace = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "This key only, with who wrote it.")
    private @Nullable String key;

    @Override
    Report run(Confab confab) {
        LayeredMap layers =
                namespace.equals(LayeredMap.GLOBAL) ? confab.layered() : confab.layered(namespace.split("/", -1));
        Report report = key == null ? all(confab, layers) : one(confab, layers, key);
        return report.with("", Json.object("namespace", namespace, "layers", layers.namespaces()))
                .with(RolloutNotices.of(confab, layers.namespaces()));
    }

    private static Report all(Confab confab, LayeredMap layers) {
        Table table = new Table("KEY", "VALUE", "FROM", "OVERRIDES");
        List<Map<String, Object>> values = new ArrayList<>();
        for (String name : layers.toMap().keySet()) {
            Explanation explanation = layers.explain(name);
            explanation.effective().ifPresent(held -> {
                List<String> overridden = explanation.layers().stream()
                        .map(Held::layer)
                        .filter(layer -> !layer.equals(held.layer()))
                        .toList();
                Secrets secrets = Secrets.of(confab, held.layer());
                table.row(name, secrets.shown(name, held.value()), held.layer(), String.join(", ", overridden));
                Map<String, Object> json = json(name, held, secrets);
                json.put("overrides", overridden);
                values.add(json);
            });
        }
        return Report.done(table.toString(), Json.object("values", values));
    }

    private Report one(Confab confab, LayeredMap layers, String name) {
        List<String> spellings = otherSpellings(confab, layers, name);
        if (!spellings.isEmpty()) {
            program().warn("settings and Spring also read " + String.join(", ", spellings) + " as " + name);
        }
        Explanation explanation = layers.explain(name);
        if (explanation.layers().isEmpty()) {
            throw new RefusedException(
                    Escapes.line("none of " + String.join(", ", layers.namespaces()) + " has the key " + name));
        }
        awaitHistory(confab);
        Table table = new Table("LAYER", "VALUE", "USED", "REVISION", "TIME", "AUTHOR", "REASON");
        List<Map<String, Object>> values = new ArrayList<>();
        for (Held held : explanation.layers()) {
            boolean isUsed = explanation.effective().map(Held::layer).equals(Optional.of(held.layer()));
            Optional<PastCommit> commit = commit(confab, name, held);
            Secrets secrets = Secrets.of(confab, held.layer());
            table.row(
                    held.layer(),
                    secrets.shown(name, held.value()),
                    isUsed ? "yes" : "no",
                    held.revision(),
                    commit.map(past ->
                                    past.time().truncatedTo(ChronoUnit.SECONDS).toString())
                            .orElse("?"),
                    commit.map(PastCommit::author).orElse("?"),
                    commit.map(PastCommit::reason).orElse(""));
            Map<String, Object> json = json(name, held, secrets);
            json.putAll(Json.object(
                    "used", isUsed,
                    "time", commit.map(PastCommit::time),
                    "author", commit.map(PastCommit::author),
                    "reason", commit.map(PastCommit::reason)));
            values.add(json);
        }
        String note = explanation.effective().isPresent()
                ? ""
                : "none is used: a list comes whole from the highest layer that has any of its elements\n";
        return Report.done(table.toString(), Json.object("key", name, "values", values))
                .with(note, Json.object("otherSpellings", spellings));
    }

    private static List<String> otherSpellings(Confab confab, LayeredMap layers, String name) {
        String folded = KeySpelling.folded(name);
        TreeSet<String> others = new TreeSet<>();
        layers.namespaces().stream()
                .flatMap(layer -> confab.map(layer).toMap().keySet().stream())
                .filter(other ->
                        !other.equals(name) && KeySpelling.folded(other).equals(folded))
                .forEach(others::add);
        return List.copyOf(others);
    }

    /** Absent if the history no longer has it. */
    private static Optional<PastCommit> commit(Confab confab, String name, Held held) {
        return confab.map(held.layer()).history(name, HistoryRange.last(1)).commits().stream()
                .filter(commit -> commit.revision() == held.revision())
                .findFirst();
    }

    private static Map<String, Object> json(String name, Held held, Secrets secrets) {
        Map<String, Object> json = Json.object("key", name, "layer", held.layer(), "revision", held.revision());
        json.putAll(secrets.value(name, held.value()));
        return json;
    }
}
