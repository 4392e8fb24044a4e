package dev.confab.cli.read;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.Secrets;
import dev.confab.cli.Table;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.internal.api.KeySpelling;
import dev.confab.internal.api.LayerDescriptions;
import dev.confab.internal.api.message.BrowseMessages.DescriptionView;
import dev.confab.internal.api.message.HistoryMessages.CommitPage;
import dev.confab.internal.api.message.HistoryMessages.CommitView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.ValueMessages.KeyOrigin;
import dev.confab.internal.api.message.ValueMessages.LayerValue;
import dev.confab.internal.api.message.ValueMessages.LayersView;
import dev.confab.internal.api.message.ValueMessages.OriginsView;
import dev.confab.internal.json.Json;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows which layer each of an application's values comes from, and what it overrides.",
        footer = {
            "  confab explain prod/acme/orders checkout.timeout",
            "",
            "It asks the running applications for their layers. If none answers, or they differ, it assumes",
            "prod/acme/orders, prod/acme, prod and global. What a process overrides itself is not shown.",
            "Neither are the candidates of rollouts."
        })
public final class ExplainCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "The application's own, its highest layer.")
    private String namespace = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "This key only, with who wrote it.")
    private @Nullable String key;

    @Option(
            names = "--without",
            paramLabel = "LAYER",
            description = "Leave out a lower layer, such as one that you may not read; may be repeated.")
    private List<String> leftOut = List.of();

    @Option(
            names = "--layers",
            paramLabel = "LAYER",
            split = ",",
            description = "All layers, highest first, as in confab.layers; for an application that is not running.")
    private List<String> layers = List.of();

    @Override
    protected void prepare() {
        if (!layers.isEmpty()) {
            layers = LayerList.require(
                    "--layers", namespace, layers.stream().map(String::strip).toList());
        }
    }

    @Override
    protected Report run(ClusterClient cluster) {
        LayerChoice choice = layers.isEmpty() ? LayerChoice.ask(cluster, namespace) : LayerChoice.given(layers);
        OriginsView origins = cluster.send(request("origins", choice).withText("key", key), OriginsView.class);
        Report report = key == null ? all(cluster, choice, origins) : one(cluster, choice, origins, key);
        return choice.addTo(report.with("", Json.object("namespace", namespace)), origins.layers())
                .with(RolloutNotices.of(cluster, origins.layers()));
    }

    private ApiRequest request(String operation, LayerChoice choice) {
        return ApiRequest.inNamespace("GET", operation, namespace)
                .withEach("layer", choice.parameters())
                .withEach("without", leftOut);
    }

    /** Origins are sorted, so the order takes a second read. A key that was removed between the two comes last. */
    private Map<String, KeyOrigin> inApplicationOrder(
            ClusterClient cluster, LayerChoice choice, Map<String, KeyOrigin> keys) {
        Map<String, KeyOrigin> ordered = new LinkedHashMap<>();
        for (String name : cluster.send(request("layers", choice), LayersView.class)
                .values()
                .keySet()) {
            ordered.computeIfAbsent(name, keys::get);
        }
        ordered.putAll(keys);
        return ordered;
    }

    private Report all(ClusterClient cluster, LayerChoice choice, OriginsView origins) {
        LayerDescriptions descriptions = descriptions(cluster, origins);
        Table table = new Table("KEY", "VALUE", "FROM", "OVERRIDES");
        List<Map<String, Object>> values = new ArrayList<>();
        Map<String, KeyOrigin> keys =
                program().isTextOnTerminal() ? inApplicationOrder(cluster, choice, origins.keys()) : origins.keys();
        Map<String, List<Held>> byKey = byUsedSpelling(origins);
        keys.forEach((name, origin) -> {
            if (origin.from().isPresent() && origin.usedSpelling().isEmpty()) {
                LayerValue used = origin.layers().get(0);
                List<String> overridden = byKey.getOrDefault(name, List.of()).stream()
                        .map(held -> held.value().layer())
                        .distinct()
                        .skip(1)
                        .toList();
                table.row(
                        name,
                        secrets(origins, used).shown(name, value(name, used)),
                        used.layer(),
                        String.join(", ", overridden));
                Map<String, Object> json = json(origins, name, used);
                json.put("overrides", overridden);
                descriptions.of(name).ifPresent(description -> {
                    json.putAll(json(description));
                    if (program().isTextOnTerminal()) { // scripts expect one line for each key
                        table.below(description
                                .text()
                                .lines()
                                .map(line -> "# " + Escapes.line(line))
                                .toList());
                    }
                });
                values.add(json);
            }
        });
        return Report.done(table.toString(), Json.object("values", values));
    }

    private Report one(ClusterClient cluster, LayerChoice choice, OriginsView origins, String name) {
        Map<String, KeyOrigin> keys = origins.keys();
        String folded = KeySpelling.folded(name);
        List<String> spellings = keys.keySet().stream()
                .filter(other ->
                        !other.equals(name) && KeySpelling.folded(other).equals(folded))
                .toList();
        if (!spellings.isEmpty()) {
            program().warn("settings and Spring also read " + String.join(", ", spellings) + " as " + name);
        }
        String stored = keys.containsKey(name) || spellings.isEmpty() ? name : spellings.get(0);
        KeyOrigin origin = keys.get(stored);
        if (origin == null) {
            choice.warnings().forEach(program()::warn);
            throw new RefusedException(Escapes.line("none of " + String.join(", ", origins.layers()) + " has the key "
                    + name + " (layers " + choice.reason() + ")"));
        }
        cluster.awaitHistory();
        Table table = new Table("LAYER", "VALUE", "USED", "REVISION", "TIME", "AUTHOR", "REASON");
        List<Map<String, Object>> values = new ArrayList<>();
        for (Held each :
                byUsedSpelling(origins).getOrDefault(origin.usedSpelling().orElse(stored), List.of())) {
            LayerValue held = each.value();
            Optional<CommitView> commit = commit(cluster, each.key(), held);
            table.row(
                    held.layer(),
                    secrets(origins, held).shown(each.key(), value(each.key(), held)),
                    origin.uses(held) ? "yes" : "no",
                    held.revision(),
                    commit.map(past -> HistoryCommand.inSeconds(past.time())).orElse("?"),
                    commit.map(past -> past.author()).orElse("?"),
                    commit.map(past -> past.reason()).orElse(""));
            Map<String, Object> json = json(origins, each.key(), held);
            json.put("used", origin.uses(held));
            commit.ifPresent(past ->
                    json.putAll(Json.object("time", past.time(), "author", past.author(), "reason", past.reason())));
            values.add(json);
        }
        String note = origin.from().isPresent()
                ? ""
                : "none is used: a list comes whole from the highest layer that has any of its elements\n";
        Report report = Report.done(table.toString(), Json.object("key", name, "values", values))
                .with(note, Json.object("otherSpellings", spellings));
        return descriptions(cluster, origins)
                .of(name)
                .map(description -> report.with(lines(description), json(description)))
                .orElse(report);
    }

    private record Held(String key, LayerValue value) {}

    /** Groups the values of all spellings under the one that counts, the highest layer first. */
    private static Map<String, List<Held>> byUsedSpelling(OriginsView origins) {
        Map<String, List<Held>> byKey = new LinkedHashMap<>();
        origins.keys().forEach((name, origin) -> {
            List<Held> all = byKey.computeIfAbsent(origin.usedSpelling().orElse(name), any -> new ArrayList<>());
            origin.layers().forEach(value -> all.add(new Held(name, value)));
            all.sort(Comparator.comparingInt(
                    held -> origins.layers().indexOf(held.value().layer())));
        });
        return byKey;
    }

    /** A parent without keys may be one that the user may not read. */
    private static LayerDescriptions descriptions(ClusterClient cluster, OriginsView origins) {
        return LayerDescriptions.read(origins.layers(), cluster::readableRules);
    }

    private static String lines(DescriptionView description) {
        return Escapes.line("description in " + description.layer() + ":") + "\n"
                + Escapes.lines(description.text().lines().map(line -> "    # " + line));
    }

    private static Map<String, Object> json(DescriptionView description) {
        return Json.object("description", description.text(), "describedIn", description.layer());
    }

    /** Absent if the history no longer has it, or cannot be fetched: values are explained in an outage too. */
    private static Optional<CommitView> commit(ClusterClient cluster, String name, LayerValue held) {
        try {
            return cluster
                    .send(
                            ApiRequest.inNamespace("GET", "history", held.layer())
                                    .with("key", name)
                                    .with("last", 1),
                            CommitPage.class)
                    .commits()
                    .stream()
                    .filter(commit -> commit.revision() == held.revision())
                    .findFirst();
        } catch (Problem e) {
            if (e.type() != Problem.Type.UNAVAILABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Secrets secrets(OriginsView origins, LayerValue held) {
        return Secrets.of(origins.sealedLayers().contains(held.layer()));
    }

    private String value(String name, LayerValue held) {
        return program().keyFiles().open(held.layer(), name, held.value());
    }

    private Map<String, Object> json(OriginsView origins, String name, LayerValue held) {
        Map<String, Object> json = Json.object("key", name, "layer", held.layer(), "revision", held.revision());
        json.putAll(secrets(origins, held).value(name, value(name, held)));
        return json;
    }
}
