package dev.confab.internal.api;

import dev.confab.internal.api.message.ProposalKeys;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.RolloutMessages.RolloutBody;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.ConditionBody;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import dev.confab.internal.findings.Force;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.seal.Prefixes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
 * The text of a proposal, which the console's {@code proposals/format.js} writes and checks alike. A proposer can store any text, so an
 * error never quotes it. Immutable.
 *
 * @param targets all namespaces that it names
 * @param orders the new order of keys, by namespace
 * @param force the refusals that its approval overrules; never all
 */
record ProposedChanges(
        Set<String> targets,
        List<ChangeBody> changes,
        Map<String, List<String>> orders,
        ProposedChanges.Timing timing,
        Force force) {
    private static final int BYTES_MAX = 1024 * 1024;
    private static final int CHANGES_MAX = 1024;
    private static final int NAMESPACES_MAX = 20;
    private static final int TIMING_CHARS_MAX = 200;
    private static final String FORMAT_RULE = "be JSON of format 1, or of format 2 if it asks for force";
    private static final Pattern MASK = Pattern.compile("\u2022{6}|<(hidden|sealed)(-\\d+)?>");

    enum Mode {
        NOW,
        TEMPORARY,
        SCHEDULED,
        ROLLOUT
    }

    /** When it takes effect. Each mode uses only some of the texts. */
    record Timing(Mode mode, String duration, String at, String steps, String observe, boolean isForRequests) {}

    /** Throws a {@link Problem} if the text is malformed, or leaves that prefix. */
    static ProposedChanges parse(String text, String prefix) {
        check(text.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX, "have at most 1 MiB");
        Map<?, ?> json = json(text);
        boolean isForced = json.containsKey("force");
        Object format = json.get("format");
        check(String.valueOf(format).equals(isForced ? "2" : "1") && !(format instanceof String), FORMAT_RULE);
        Map<?, ?> parts = object(json.get("namespaces"), FORMAT_RULE);
        check(parts.size() <= NAMESPACES_MAX, "change at most " + NAMESPACES_MAX + " namespaces");
        Set<String> targets = new TreeSet<>();
        List<ChangeBody> changes = new ArrayList<>();
        Map<String, List<String>> orders = new TreeMap<>();
        parts.forEach((name, content) -> {
            String namespace = String.valueOf(name);
            check(Prefixes.covers(prefix, namespace), "stay at or below " + prefix);
            targets.add(namespace);
            Map<?, ?> part = object(content, "have values for each namespace");
            object(part.get("values"), "have values for each namespace")
                    .forEach((key, value) -> changes.add(change(namespace, String.valueOf(key), value)));
            if (part.containsKey("order")) {
                orders.put(namespace, order(part.get("order")));
            }
        });
        int count = changes.size() + orders.size();
        check(count > 0 && count <= CHANGES_MAX, "have 1 to " + CHANGES_MAX + " changes, but this one has " + count);
        Force force = isForced ? force(json.get("force")) : Force.NONE;
        var proposed = new ProposedChanges(targets, changes, orders, timing(json.get("timing")), force);
        check(
                proposed.timing.mode != Mode.TEMPORARY || changes.stream().allMatch(proposed::canBeTemporary),
                "have no removal among temporary values");
        return proposed;
    }

    /** Whether it writes that key, or a list that has it. */
    boolean replaces(String namespace, String key) {
        return changesOf(namespace).anyMatch(change -> change.key().equals(key))
                || listsOf(namespace).anyMatch(list -> ListKeys.isIn(list, key));
    }

    /** The values and orders as if they took effect now. */
    TransactionBody immediate(List<ConditionBody> conditions) {
        Optional<String> duration = Optional.of(timing.duration).filter(any -> timing.mode == Mode.TEMPORARY);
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
        return new TransactionBody(conditions, changes, false, Optional.of(timing.at), Optional.empty());
    }

    RolloutBody rollout() {
        Map<String, CandidatesBody> candidates = new TreeMap<>();
        for (String namespace : targets) {
            Map<String, @Nullable String> values = new LinkedHashMap<>();
            changesOf(namespace)
                    .forEach(change -> values.put(change.key(), change.value().orElse(null)));
            candidates.put(namespace, new CandidatesBody(values));
        }
        List<String> steps =
                Stream.of(timing.steps.split(",", -1)).map(String::strip).toList();
        return new RolloutBody(candidates, steps, Optional.of(timing.observe), false, timing.isForRequests, Map.of());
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
            return JsonObject.parse(text, ApiLimits.BODY_VALUES_MAX).members();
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

    private static Timing timing(@Nullable Object given) {
        Map<?, ?> json = object(Objects.requireNonNullElse(given, Map.of()), "have an object as its timing");
        String mode = text(json, "mode", "now");
        String audience = text(json, "audience", "nodes");
        check(
                mode.matches("now|temporary|scheduled|rollout") && audience.matches("nodes|requests"),
                "have a known mode and audience");
        return new Timing(
                Mode.valueOf(mode.toUpperCase(Locale.ROOT)),
                text(json, "duration", "30m"),
                text(json, "at", ""),
                text(json, "steps", "1, 50%"),
                text(json, "observe", "5m"),
                audience.equals("requests"));
    }

    private static String text(Map<?, ?> timing, String name, String otherwise) {
        if (Objects.<Object>requireNonNullElse(timing.get(name), otherwise) instanceof String text
                && text.length() <= TIMING_CHARS_MAX) {
            return text;
        }
        throw malformed("have a short text as its " + name);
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

    private static Problem malformed(String rule) {
        return new Problem(Problem.Type.REFUSED, "a proposal must " + rule + "; ask for a new one");
    }
}
