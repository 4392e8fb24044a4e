package dev.confab.internal.api;

import dev.confab.history.Comparison;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import dev.confab.internal.state.State;
import dev.confab.rollout.RolloutStatus;
import dev.confab.schema.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The JSON of what several operations answer. */
final class SharedJson {
    private SharedJson() {}

    /**
     * The values of a comparison that {@link Comparison#isSealed} may be plaintext that the node has decrypted. So the stored text stands for
     * the old one, and the new one is left empty.
     */
    static Map<String, Object> difference(State state, String namespace, Comparison comparison) {
        List<Map<String, Object>> changes = new ArrayList<>();
        for (String key : comparison.keys()) {
            Comparison.Values both = comparison.changed().get(key);
            Optional<String> before =
                    Optional.ofNullable(both == null ? comparison.removed().get(key) : both.before());
            Optional<String> after =
                    Optional.ofNullable(both == null ? comparison.added().get(key) : both.after());
            if (comparison.isSealed()) {
                before = before.map(opened ->
                        Objects.requireNonNullElse(state.namespace(namespace).value(key), ""));
                after = after.map(opened -> "");
            }
            changes.add(Json.object("key", key, "before", before, "after", after));
        }
        return Json.object()
                .with("namespace", namespace)
                .with("from", comparison.from())
                .with("to", comparison.to())
                .flag("sealed", comparison.isSealed())
                .with("changes", changes);
    }

    static List<Members> violations(List<Violation> violations) {
        return violations.stream()
                .map(each -> Json.object()
                        .with("namespace", each.namespace())
                        .with("key", each.key())
                        .with("rule", each.rule())
                        .with("expected", each.expected())
                        .with("found", each.came()))
                .toList();
    }

    /** What a writer has to know of a rollout in one of its namespaces. */
    static Map<String, Object> notice(Call call, RolloutStatus rollout) {
        return Json.object()
                .with("id", rollout.id())
                .with(
                        "namespaces",
                        rollout.namespaces().stream().filter(call::mayRead).toList())
                .with("author", rollout.author())
                .with("progress", rollout.progress())
                .with("audience", rollout.audience().isForRequests() ? "requests" : "nodes");
    }
}
