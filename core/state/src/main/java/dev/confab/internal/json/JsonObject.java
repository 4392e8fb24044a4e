package dev.confab.internal.json;

import dev.confab.internal.text.Escapes;
import dev.confab.schema.Violation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that was read. A member that is missing or of another type is an {@link IllegalArgumentException}, which names it and never
 * quotes a value. A member that is null counts as missing, and a missing list or map as empty. Immutable.
 */
public final class JsonObject {
    private final Map<String, @Nullable Object> members;

    private JsonObject(Map<String, @Nullable Object> members) {
        this.members = Collections.unmodifiableMap(members);
    }

    /** Reads a text; a byte order mark before it is skipped. */
    public static JsonObject parse(String text) {
        return asObject("the whole", JsonParser.parse(text.startsWith("\uFEFF") ? text.substring(1) : text));
    }

    /** Returns a map or a record as a client would read it. */
    public static JsonObject of(Object value) {
        return parse(Json.write(value));
    }

    /** Returns this as that record, without the members that a later release has added. */
    public <T extends Record> T as(Class<T> type) {
        return type.cast(new RecordReader(false).read(this, type));
    }

    /** As {@link #as}, but refuses an unknown member: a mistyped one must not pass for a missing one. */
    public <T extends Record> T asExactly(Class<T> type) {
        return type.cast(new RecordReader(true).read(this, type));
    }

    /** Refuses other members than these. */
    void requireOnly(List<String> names) {
        for (String name : members.keySet()) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException(
                        "expected the members " + String.join(", ", names) + ", found " + quoted(name));
            }
        }
    }

    /** The members in their order, as {@link Json#write} takes them. */
    public Map<String, @Nullable Object> members() {
        return members;
    }

    /** A number or a boolean counts as the text that it is written with. */
    public String text(String name) {
        return asText(name, members.get(name));
    }

    public long number(String name) {
        return asNumber(name, members.get(name));
    }

    static long asNumber(String name, @Nullable Object value) {
        if (value instanceof Numeral number && number.text().matches("-?\\d{1,18}")) {
            return Long.parseLong(number.text());
        }
        throw mismatch(name, "a whole number", value);
    }

    static boolean asFlag(String name, @Nullable Object value) {
        if (Objects.requireNonNullElse(value, false) instanceof Boolean flag) {
            return flag;
        }
        throw mismatch(name, "true or false", value);
    }

    static List<?> asList(String name, @Nullable Object value) {
        if (Objects.requireNonNullElse(value, List.of()) instanceof List<?> elements) {
            return elements;
        }
        throw mismatch(name, "an array", value);
    }

    @SuppressWarnings("unchecked") // the parser makes no other maps
    static JsonObject asObject(String name, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return new JsonObject((Map<String, @Nullable Object>) map);
        }
        throw mismatch(name, "an object", value);
    }

    static String asText(String name, @Nullable Object value) {
        if (value == null || value instanceof Map || value instanceof List) {
            throw mismatch(name, "a string", value);
        }
        return value.toString();
    }

    static IllegalArgumentException mismatch(String name, String expected, @Nullable Object value) {
        String found = value == null
                ? "missing or null"
                : value instanceof Map
                        ? "an object"
                        : value instanceof List ? "an array" : value instanceof String ? "a string" : "another value";
        return new IllegalArgumentException(
                Escapes.line(Violation.abbreviated(name)) + " must be " + expected + ", was " + found);
    }

    /** Quotes the beginning of a text for a message. */
    public static String quoted(String name) {
        return Escapes.json(Violation.abbreviated(name));
    }

    /** The names of its members; values stay out of logs. */
    @Override
    public String toString() {
        return members.keySet().toString();
    }
}
