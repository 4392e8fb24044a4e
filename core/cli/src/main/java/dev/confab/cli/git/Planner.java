package dev.confab.cli.git;

import dev.confab.cli.access.GrantScope;
import dev.confab.cli.client.ClusterClient;
import dev.confab.history.Comparison;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.ValueMessages.Contents;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.directory.SchemaFile;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.schema.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares the files of a directory with the cluster. Used once. */
final class Planner {
    private final ConfigDirectory files;
    private final boolean isPruning;
    private final Map<String, NamespacePatch> changes = new TreeMap<>();

    /** The namespaces whose values, and whose schemas, have no file. */
    final List<String> leftAlone = new ArrayList<>();

    final List<String> schemasLeftAlone = new ArrayList<>();

    /** By the id of each open rollout, the keys that it is bringing to the values of the files. */
    final Map<String, List<String>> leftToRollouts = new TreeMap<>();

    Planner(ConfigDirectory files, boolean isPruning) {
        this.files = files;
        this.isPruning = isPruning;
    }

    /** Takes the namespaces at or below the path, or all for null. */
    static Predicate<String> scope(@Nullable String path) {
        return namespace -> path == null || GrantScope.covers(path.replaceFirst("/$", ""), namespace);
    }

    /** The position comes first, so a dry run of the plan fails if what was read after it has changed. */
    PlanFile plan(ClusterClient cluster, @Nullable String path) {
        String position = cluster.head().position();
        List<RolloutView> rollouts = cluster.rollouts();
        Map<String, Contents> stored = new TreeMap<>();
        cluster.forEachNamespace(path, stored::put);
        files.namespaces().forEach(namespace -> stored.putIfAbsent(namespace, Contents.NONE));
        stored.forEach((namespace, present) -> add(namespace, present, rollouts));
        return new PlanFile(
                position,
                changes,
                rollouts.stream().map(rollout -> rollout.id()).toList());
    }

    private void add(String namespace, Contents present, List<RolloutView> rollouts) {
        Map<String, String> values = files.values().get(namespace);
        List<Rule> rules = files.rules().get(namespace);
        Map<String, Object> members = Json.object();
        if (values != null || (isPruning && !present.values().isEmpty())) {
            Map<String, @Nullable String> changed = changes(present.values(), values == null ? Map.of() : values);
            rollouts.forEach(rollout -> leaveTo(rollout, namespace, changed));
            members.put("values", changed);
        } else if (!present.values().isEmpty()) {
            leftAlone.add(namespace);
        }
        if (rules != null || (isPruning && !present.rules().isEmpty())) {
            members.put(
                    "rules",
                    changes(present.rules(), SchemaFile.texts(rules == null ? List.of() : rules, present.rules())));
        } else if (!present.rules().isEmpty()) {
            schemasLeftAlone.add(namespace);
        }
        if (!members.isEmpty()) {
            changes.put(namespace, JsonObject.of(members).as(NamespacePatch.class));
        }
    }

    /** To write a candidate would give it to everybody at once. */
    private void leaveTo(RolloutView rollout, String namespace, Map<String, @Nullable String> changed) {
        for (DifferenceView difference : rollout.differences()) {
            for (ChangeView candidate :
                    difference.namespace().equals(namespace) ? difference.changes() : List.<ChangeView>of()) {
                if (changed.remove(candidate.key(), candidate.after().orElse(null))) {
                    leftToRollouts
                            .computeIfAbsent(rollout.id(), absent -> new ArrayList<>())
                            .add(namespace + ":" + candidate.key());
                }
            }
        }
    }

    /** Returns the changes from the present texts to the wanted ones, with null for a removal. */
    private static Map<String, @Nullable String> changes(Map<String, String> present, Map<String, String> wanted) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        Comparison.of("", present, "", wanted).keys().forEach(key -> changes.put(key, wanted.get(key)));
        return changes;
    }
}
