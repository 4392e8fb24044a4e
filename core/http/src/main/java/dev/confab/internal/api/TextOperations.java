package dev.confab.internal.api;

import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import dev.confab.format.FormatLimits;
import dev.confab.history.Comparison;
import dev.confab.internal.api.message.BrowseMessages.ChangedList;
import dev.confab.internal.api.message.BrowseMessages.ParseBody;
import dev.confab.internal.api.message.BrowseMessages.RenderBody;
import dev.confab.internal.api.message.BrowseMessages.TextChanges;
import dev.confab.internal.api.message.BrowseMessages.TextView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.plan.OrderChange;
import dev.confab.internal.format.Unflattener;
import dev.confab.internal.format.YamlWriter;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A namespace as a text to edit, and what an edit has changed. Only the difference between two texts is written, so untouched values keep every byte. */
final class TextOperations {

    private static final int KEYS_MAX = 5_000;
    private static final int CHARS_MAX = 2 << 20;

    /** A parser needs several times its text. */
    private static final long BYTES_PER_CHAR = 10;

    private static final Pattern MASK = Pattern.compile("<(hidden|sealed)(-\\d+)?>");

    private static final Pattern SEPARATOR = Pattern.compile("\\n[#!]?---");

    private TextOperations() {}

    /** Each mask has its own number, so that one which an edit moves within a list counts as changed. */
    static Record render(Call call) {
        String namespace = call.readableNamespace();
        RenderBody body = call.body(RenderBody.class);
        Namespace stored = call.state().namespace(namespace);
        if (stored.size() > KEYS_MAX || stored.bytes() > CHARS_MAX / 2) {
            throw tooLarge();
        }
        call.reserve(BYTES_PER_CHAR * stored.bytes());
        Map<String, String> drafted = call.valuesInOrder(namespace);
        body.changes().keySet().stream()
                .flatMap(key -> Stream.ofNullable(ListKeys.listOfWhole(key)))
                .flatMap(list -> ListKeys.of(stored, list).stream())
                .filter(key -> !body.changes().containsKey(key))
                .forEach(drafted::remove);
        body.changes().forEach((key, value) -> drafted.compute(key, (same, old) -> value));
        Map<String, String> values = body.order().isEmpty() ? drafted : inOrder(drafted, body.order());
        AtomicInteger count = new AtomicInteger();
        call.masks()
                .ifPresent(masks -> values.replaceAll((key, value) -> MASK.matcher(call.shown(namespace, key, value))
                        .replaceAll(mask -> "<$1-" + count.incrementAndGet() + ">")));
        return new TextView(
                call.position().toString(),
                call.state().revision(),
                values.isEmpty() ? "" : text(format(body.format()), values));
    }

    private static String text(ConfigFormat format, Map<String, String> values) {
        String quoted = format.renderInOrder(values); // also refuses keys that would not be read back
        return format == ConfigFormat.YAML && values.values().stream().anyMatch(value -> value.contains("\n"))
                ? YamlWriter.writeWithBlocks(Unflattener.nest(values))
                : quoted;
    }

    private static Map<String, String> inOrder(Map<String, String> values, List<String> order) {
        Map<String, String> ordered = new LinkedHashMap<>();
        order.forEach(key -> ordered.computeIfAbsent(key, values::get));
        ordered.putAll(values);
        return ordered;
    }

    static Record changes(Call call) {
        ParseBody body = call.body(ParseBody.class);
        Map<String, String> before = parse(call, body.before(), body.format());
        Map<String, String> after = parse(call, body.after(), body.format());
        Map<String, @Nullable String> changes = new TreeMap<>();
        for (String key : Comparison.of("", before, "", after).keys()) {
            if (MASK.matcher(after.getOrDefault(key, "")).find()) {
                throw new IllegalArgumentException(JsonObject.quoted(key)
                        + " was changed or moved, but still has a mask; write its whole value, or leave it as it was"
                        + (key.contains("[") && !after.getOrDefault(key, "").contains("<sealed")
                                ? ". To remove or move items, discard this text and use Edit in the row of the list"
                                : ""));
            }
            changes.put(key, after.get(key));
        }
        List<ChangedList> lists = new ArrayList<>();
        ListOperations.concerned(changes.keySet(), before.keySet(), after.keySet())
                .forEach((name, keys) -> {
                    Map<String, String> items = new LinkedHashMap<>();
                    keys.forEach(key -> items.computeIfAbsent(key, after::get));
                    lists.add(new ChangedList(name, items));
                });
        OrderChange.Kind kind = OrderChange.of(before, after.keySet()).kind();
        return new TextChanges(
                changes,
                kind == OrderChange.Kind.NONE ? Optional.empty() : Optional.of(List.copyOf(after.keySet())),
                kind == OrderChange.Kind.MOVES,
                lists);
    }

    private static Map<String, String> parse(Call call, String text, String format) {
        if (text.length() > CHARS_MAX) {
            throw tooLarge();
        }
        call.reserve(BYTES_PER_CHAR * text.length());
        FormatLimits limits = FormatLimits.builder()
                .documentsMax(1)
                .keysMax(2 * KEYS_MAX)
                .flatCharsMax(CHARS_MAX)
                .build();
        try {
            return format(format).parse("the text", text, Set.of(), limits);
        } catch (ConfigFormatException e) {
            String advice = SEPARATOR.matcher(text).find()
                    ? ". A namespace is one document: leave out those after a line ---, or use confab import --profile"
                    : "";
            throw new IllegalArgumentException(
                    (e.line() > 0 ? "line " + e.line() + ": " : "") + e.reason() + advice, e);
        }
    }

    private static ConfigFormat format(String name) {
        return Query.choice("the format", name, ConfigFormat.class);
    }

    private static Problem tooLarge() {
        return new Problem(
                Problem.Type.LIMIT_EXCEEDED,
                "a namespace can be edited as text up to " + KEYS_MAX
                        + " keys and 1 MiB; edit single keys, or use confab import");
    }
}
