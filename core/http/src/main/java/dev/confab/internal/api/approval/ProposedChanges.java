package dev.confab.internal.api.approval;

import dev.confab.internal.api.approval.ProposedTiming.Mode;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.ProposalKeys;
import dev.confab.internal.api.message.ProposalMessages.ProposedRollback;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.RolloutMessages.RolloutBody;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.ConditionBody;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import dev.confab.internal.findings.Force;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.seal.Prefixes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text of a proposal, which the console's {@code proposals/format.js} writes. A proposer can store any text, so an
 * error never quotes it. Immutable.
 *
 * @param targets all namespaces that it names
 * @param orders the new order of keys, by namespace
 * @param force the refusals that its approval overrules; never all
 * @param rollback in place of changes and orders
 */
record ProposedChanges(
        Set<String> targets,
        List<ChangeBody> changes,
        Map<String, List<String>> orders,
        ProposedTiming timing,
        Force force,
        Optional<ProposedRollback> rollback) {
    private static final int BYTES_MAX = 1024 * 1024;
    private static final int CHANGES_MAX = 1024;
    private static final int NAMESPACES_MAX = 20;
    private static final String FORMAT_RULE =
            "be JSON of format 1, of format 2 if it asks for force, or of format 3 for a rollback";
    private static final Pattern MASK = Pattern.compile("\u2022{6}|<(hidden|sealed)(-\\d+)?>");

    /** Throws a {@link Problem} if the text is malformed, or leaves that prefix. */
    static ProposedChanges parse(String text, String prefix) {
        check(text.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX, "have at most 1 MiB");
        Map<?, ?> json = json(text);
        boolean isForced = json.containsKey("force");
        Object format = json.get("format");
        boolean isRollback = json.containsKey("rollback");
        String expected = isRollback ? "3" : isForced ? "2" : "1";
        check(String.valueOf(format).equals(expected) && !(format instanceof String), FORMAT_RULE);
        Map<?, ?> parts = object(json.get("namespaces"), FORMAT_RULE);
        check(parts.size() <= NAMESPACES_MAX, "change at most " + NAMESPACES_MAX + " namespaces");
        Set<String> targets = new TreeSet<>();
        List<ChangeBody> changes = new ArrayList<>();
        Map<String, List<String>> orders = new TreeMap<>();
        parts.forEach((name, content) -> {
            String namespace = String.valueOf(name);
            check(Prefixes.covers(prefix, namespace), "stay at or below " + prefix);
            targets.add(namespace(namespace));
            Map<?, ?> part = object(content, "have values for each namespace");
            object(part.get("values"), "have values for each namespace")
                    .forEach((key, value) -> changes.add(change(namespace, String.valueOf(key), value)));
            if (part.containsKey("order")) {
                orders.put(namespace, order(part.get("order")));
            }
        });
        int count = changes.size() + orders.size();
        Optional<ProposedRollback> rollback = Optional.empty();
        if (isRollback) {
            rollback = Optional.of(rollback(json.get("rollback")));
            check(
                    count == 0 && (rollback.get().undo() ? !targets.isEmpty() : targets.size() == 1),
                    "have no values beside a rollback, and one namespace unless it is an undo");
        } else {
            check(
                    count > 0 && count <= CHANGES_MAX,
                    "have 1 to " + CHANGES_MAX + " changes, but this one has " + count);
        }
        Force force = isForced ? force(json.get("force")) : Force.NONE;
        ProposedTiming timing = ProposedTiming.parse(
                object(Objects.requireNonNullElse(json.get("timing"), Map.of()), "have an object as its timing"));
        return new ProposedChanges(targets, changes, orders, timing, force, rollback).checked();
    }

    /** Returns it with a writer's choices. Throws a {@link Problem} if they do not fit it. */
    ProposedChanges with(ProposedTiming newTiming, Force newForce) {
        return new ProposedChanges(targets, changes, orders, newTiming, newForce, rollback).checked();
    }

    private ProposedChanges checked() {
        check(
                timing.mode() != Mode.TEMPORARY || changes.stream().allMatch(this::canBeTemporary),
                "have no removal among temporary values");
        check(
                rollback.isEmpty() || (timing.mode() == Mode.NOW && force.isNone()),
                "have neither a timing nor force beside a rollback");
        return this;
    }

    /** Whether any change of that namespace makes it stale. */
    boolean dependsOnAllOf(String namespace) {
        return orders.containsKey(namespace) || rollback.isPresent();
    }

    /** Whether it writes that key, or a list that has it. */
    boolean replaces(String namespace, String key) {
        return changesOf(namespace).anyMatch(change -> change.key().equals(key))
                || listsOf(namespace).anyMatch(list -> ListKeys.isIn(list, key));
    }

    /** The values and orders as if they took effect now. */
    TransactionBody immediate(List<ConditionBody> conditions) {
        Optional<String> duration = Optional.of(timing.duration()).filter(any -> timing.mode() == Mode.TEMPORARY);
        List<ChangeBody> timed = changes.stream()
                .map(one ->
                        one.remove() ? one : new ChangeBody(one.namespace(), one.key(), one.value(), duration, false))
                .toList();
        return new TransactionBody(
                conditions, timed, false, Optional.empty(), Optional.of(orders).filter(all -> !all.isEmpty()));
    }

    TransactionBody onlyOrders(List<ConditionBody> conditions) {
        return new TransactionBody(conditions, List.of(), false, Optional.empty(), Optional.of(orders));
    }

    TransactionBody scheduled(List<ConditionBody> conditions) {
        return new TransactionBody(conditions, changes, false, Optional.of(timing.at()), Optional.empty());
    }

    /** The guard is named without values, so that {@code If-Match} covers it too. */
    RolloutBody rollout(String guard) {
        Map<String, CandidatesBody> candidates = new TreeMap<>();
        for (String namespace : targets) {
            Map<String, @Nullable String> values = new LinkedHashMap<>();
            changesOf(namespace)
                    .forEach(change -> values.put(change.key(), change.value().orElse(null)));
            candidates.put(namespace, new CandidatesBody(values));
        }
        candidates.put(guard, new CandidatesBody(Map.of()));
        List<String> steps =
                Stream.of(timing.steps().split(",", -1)).map(String::strip).toList();
        return new RolloutBody(
                candidates, steps, Optional.of(timing.observe()), false, timing.isForRequests(), Map.of());
    }

    /** A removal comes back only as a part of a list that has temporary items. */
    private boolean canBeTemporary(ChangeBody change) {
        return !change.remove()
                || listsOf(change.namespace())
                        .filter(list -> change.key().equals(ListKeys.whole(list)) || ListKeys.isIn(list, change.key()))
                        .anyMatch(list -> changesOf(change.namespace())
                                .anyMatch(item -> !item.remove() && ListKeys.isIn(list, item.key())));
    }

    private Stream<ChangeBody> changesOf(String namespace) {
        return changes.stream().filter(change -> change.namespace().equals(namespace));
    }

    private Stream<String> listsOf(String namespace) {
        return changesOf(namespace).flatMap(change -> Stream.ofNullable(ListKeys.listOfWhole(change.key())));
    }

    private static Map<?, ?> json(String text) {
        try {
            return JsonObject.parse(text).members();
        } catch (IllegalArgumentException e) {
            throw malformed(FORMAT_RULE);
        }
    }

    private static ChangeBody change(String namespace, String key, @Nullable Object value) {
        check(!key.isEmpty() && (value == null || value instanceof String), "have a text or null for each key");
        check(!ProposalKeys.matches(key), "have no key that is named like a proposal");
        check(!MASK.matcher(String.valueOf(value)).find(), "have no value that looks like a mask");
        return ChangeBody.of(namespace, key, (String) value, null);
    }

    private static List<String> order(@Nullable Object json) {
        if (json instanceof List<?> keys && keys.stream().allMatch(String.class::isInstance)) {
            return keys.stream().map(String.class::cast).toList();
        }
        throw malformed("have only keys in an order");
    }

    private static Force force(@Nullable Object json) {
        String rule = "have only codes of refusals as its force";
        List<?> codes = json instanceof List<?> list ? list : List.of();
        try {
            return codes.stream()
                    .map(code -> Force.of(String.valueOf(code)))
                    .reduce(Force::and)
                    .orElseThrow(() -> malformed(rule));
        } catch (IllegalArgumentException e) {
            throw malformed(rule);
        }
    }

    private static String namespace(String name) {
        try {
            return NameRules.requireNamespace(name);
        } catch (IllegalArgumentException e) {
            throw malformed("have valid names of namespaces");
        }
    }

    private static ProposedRollback rollback(@Nullable Object json) {
        String rule = "have a revision to undo, or one to roll back to and perhaps a key";
        Map<?, ?> members = object(json, rule);
        boolean isUndo = members.keySet().equals(Set.of("undo"));
        String revision = String.valueOf(members.get(isUndo ? "undo" : "to"));
        Optional<String> key = members.get("key") instanceof String text ? Optional.of(text) : Optional.empty();
        check(revision.matches("\\d{1,18}") && members.size() == (key.isPresent() ? 2 : 1), rule);
        return new ProposedRollback(isUndo, Long.parseLong(revision), key);
    }

    private static Map<?, ?> object(@Nullable Object json, String rule) {
        if (json instanceof Map<?, ?> members) {
            return members;
        }
        throw malformed(rule);
    }

    private static void check(boolean holds, String rule) {
        if (!holds) {
            throw malformed(rule);
        }
    }

    static Problem malformed(String rule) {
        return new Problem(Problem.Type.REFUSED, "a proposal must " + rule);
    }
}
