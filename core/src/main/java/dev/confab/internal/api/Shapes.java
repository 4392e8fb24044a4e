package dev.confab.internal.api;

import dev.confab.history.Comparison;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.State;
import dev.confab.rollout.RolloutStatus;
import dev.confab.schema.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON of what several operations answer. */
final class Shapes {
    private Shapes() {}

    /** For a member that is there only if it is true. */
    static @Nullable Boolean onlyIf(boolean flag) {
        return flag ? true : null;
    }

    /** Returns those members and more, as {@link Json#object} takes them. */
    static Map<String, Object> with(Map<String, ?> members, @Nullable Object... namesAndValues) {
        Map<String, Object> all = new LinkedHashMap<>(members);
        all.putAll(Json.object(namesAndValues));
        return all;
    }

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
        return Json.object(
                "namespace",
                namespace,
                "from",
                comparison.from(),
                "to",
                comparison.to(),
                "sealed",
                onlyIf(comparison.isSealed()),
                "changes",
                changes);
    }

    static List<Map<String, Object>> violations(List<Violation> violations) {
        return violations.stream()
                .map(each -> Json.object(
                        "namespace",
                        each.namespace(),
                        "key",
                        each.key(),
                        "rule",
                        each.rule(),
                        "expected",
                        each.expected(),
                        "found",
                        each.came()))
                .toList();
    }

    /** What a writer has to know of a rollout in one of its namespaces. */
    static Map<String, Object> notice(Call call, RolloutStatus rollout) {
        return Json.object(
                "id",
                rollout.id(),
                "namespaces",
                rollout.namespaces().stream().filter(call::mayRead).toList(),
                "author",
                rollout.author(),
                "progress",
                rollout.progress(),
                "audience",
                rollout.audience().isForRequests() ? "requests" : "nodes");
    }
}
