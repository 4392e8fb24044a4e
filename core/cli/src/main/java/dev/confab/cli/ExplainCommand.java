package dev.confab.cli;

import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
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

    @Option(
            names = "--without",
            paramLabel = "LAYER",
            description = "Leave out a lower layer, such as one that you may not read; may be repeated.")
    private List<String> leftOut = List.of();

    @Override
    Report run(ClusterClient cluster) {
        ApiRequest request = ApiRequest.inNamespace("GET", "origins", namespace);
        for (String layer : leftOut) {
            request = request.withText("without", layer);
        }
        JsonObject origins = cluster.send(request);
        Report report = key == null ? all(origins) : one(cluster, origins, key);
        return report.with("", origins.select("namespace", "layers"))
                .with(RolloutNotices.of(cluster, origins.texts("layers")));
    }

    private Report all(JsonObject origins) {
        Table table = new Table("KEY", "VALUE", "FROM", "OVERRIDES");
        List<Map<String, Object>> values = new ArrayList<>();
        origins.objectsByName("keys").forEach((name, origin) -> {
            if (origin.has("from") && !origin.has("usedSpelling")) {
                Map<Boolean, List<JsonObject>> byUse = origin.objects("layers").stream()
                        .collect(Collectors.partitioningBy(held -> isUsed(origin, held)));
                JsonObject used = byUse.getOrDefault(true, List.of()).get(0);
                List<String> overridden = byUse.getOrDefault(false, List.of()).stream()
                        .map(held -> held.text("layer"))
                        .toList();
                table.row(
                        name,
                        secrets(origins, used).shown(name, value(name, used)),
                        used.text("layer"),
                        String.join(", ", overridden));
                Map<String, Object> json = json(origins, name, used);
                json.put("overrides", overridden);
                values.add(json);
            }
        });
        return Report.done(table.toString(), Json.object("values", values));
    }

    private Report one(ClusterClient cluster, JsonObject origins, String name) {
        Map<String, JsonObject> keys = origins.objectsByName("keys");
        String folded = KeySpelling.folded(name);
        List<String> spellings = keys.keySet().stream()
                .filter(other ->
                        !other.equals(name) && KeySpelling.folded(other).equals(folded))
                .toList();
        if (!spellings.isEmpty()) {
            program().warn("settings and Spring also read " + String.join(", ", spellings) + " as " + name);
        }
        JsonObject origin = keys.get(name);
        if (origin == null) {
            throw new RefusedException(
                    Escapes.line("none of " + String.join(", ", origins.texts("layers")) + " has the key " + name));
        }
        cluster.awaitHistory();
        Table table = new Table("LAYER", "VALUE", "USED", "REVISION", "TIME", "AUTHOR", "REASON");
        List<Map<String, Object>> values = new ArrayList<>();
        for (JsonObject held : origin.objects("layers")) {
            Optional<JsonObject> commit = commit(cluster, name, held);
            table.row(
                    held.text("layer"),
                    secrets(origins, held).shown(name, value(name, held)),
                    isUsed(origin, held) ? "yes" : "no",
                    held.number("revision"),
                    commit.map(HistoryCommand::timeInSeconds).orElse("?"),
                    commit.map(past -> past.text("author")).orElse("?"),
                    commit.map(past -> past.text("reason")).orElse(""));
            Map<String, Object> json = json(origins, name, held);
            json.put("used", isUsed(origin, held));
            commit.ifPresent(past -> json.putAll(past.select("time", "author", "reason")));
            values.add(json);
        }
        String note = origin.has("from")
                ? ""
                : "none is used: a list comes whole from the highest layer that has any of its elements\n";
        return Report.done(table.toString(), Json.object("key", name, "values", values))
                .with(note, Json.object("otherSpellings", spellings));
    }

    /** Absent if the history no longer has it. */
    private static Optional<JsonObject> commit(ClusterClient cluster, String name, JsonObject held) {
        return cluster
                .send(ApiRequest.inNamespace("GET", "history", held.text("layer"))
                        .with("key", name)
                        .with("last", 1))
                .objects("commits")
                .stream()
                .filter(commit -> commit.number("revision") == held.number("revision"))
                .findFirst();
    }

    private static boolean isUsed(JsonObject origin, JsonObject held) {
        return origin.findText("from").equals(held.findText("layer"));
    }

    private static Secrets secrets(JsonObject origins, JsonObject held) {
        return Secrets.of(origins.texts("sealedLayers").contains(held.text("layer")));
    }

    private String value(String name, JsonObject held) {
        return program().keyFiles().open(held.text("layer"), name, held.text("value"));
    }

    private Map<String, Object> json(JsonObject origins, String name, JsonObject held) {
        Map<String, Object> json =
                Json.object("key", name, "layer", held.text("layer"), "revision", held.number("revision"));
        json.putAll(secrets(origins, held).value(name, value(name, held)));
        return json;
    }
}
