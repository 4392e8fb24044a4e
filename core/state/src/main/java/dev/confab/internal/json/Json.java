package dev.confab.internal.json;

import dev.confab.internal.text.Escapes;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes records, maps, lists, numbers and booleans as JSON, and anything else as its text. The components of a record are its members;
 * one that is null or an empty optional is left out. {@link JsonObject#as} reads a record back.
 */
public final class Json {

    /** A boolean that is left out if it is false. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Flag {}

    /** The name of a member, if Java does not allow it for the component. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Name {
        String value();
    }

    /** A map whose values may be null. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface WithNulls {}

    /** A map that must be given, because an empty one would remove everything. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Required {}

    private Json() {}

    /** Returns an object of names and values in turn; those that are null or an empty optional are left out. */
    public static Members object(@Nullable Object... namesAndValues) {
        Members members = new Members();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            members.with(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return members;
    }

    /** Returns a new object with the members of that record. */
    public static Members copyOf(Record value) {
        return RecordShape.of(value.getClass()).members(value);
    }

    /** As {@link #write(Object)}, with a line break at the end. */
    public static String line(Object value) {
        return write(value) + "\n";
    }

    /** Returns it on one line. */
    public static String write(Object value) {
        StringBuilder text = new StringBuilder();
        write(value, text::append);
        return text.toString();
    }

    /** Passes that line on in pieces. */
    public static void write(Object value, Consumer<String> out) {
        write(value, "", out);
    }

    /** The size of that line, without making it. */
    public static long utf8Bytes(Object value) {
        long[] bytes = {0};
        write(value, piece -> bytes[0] += piece.getBytes(StandardCharsets.UTF_8).length);
        return bytes[0];
    }

    /** Returns it as a file, with two spaces for each level. */
    public static String indented(Object value) {
        StringBuilder text = new StringBuilder();
        write(value, "\n", text::append);
        return text + "\n";
    }

    private static void write(@Nullable Object value, String lineBreak, Consumer<String> out) {
        if (value == null || value instanceof Number || value instanceof Boolean || value instanceof Numeral) {
            out.accept(String.valueOf(value));
        } else if (value instanceof Record parts) {
            write(copyOf(parts), lineBreak, out);
        } else if (value instanceof JsonObject object) {
            write(object.members(), lineBreak, out);
        } else if (value instanceof Map<?, ?> members) {
            out.accept("{");
            writeAll(members.entrySet(), lineBreak, out);
            out.accept("}");
        } else if (value instanceof Map.Entry<?, ?> member) {
            out.accept(Escapes.json(String.valueOf(member.getKey())) + (lineBreak.isEmpty() ? ":" : ": "));
            write(member.getValue(), lineBreak, out);
        } else if (value instanceof Collection<?> elements) {
            out.accept("[");
            writeAll(elements, lineBreak, out);
            out.accept("]");
        } else {
            out.accept(Escapes.json(value.toString()));
        }
    }

    private static void writeAll(Collection<?> parts, String lineBreak, Consumer<String> out) {
        String inner = lineBreak.isEmpty() ? "" : lineBreak + "  ";
        for (Iterator<?> all = parts.iterator(); all.hasNext(); ) {
            out.accept(inner);
            write(all.next(), inner, out);
            out.accept(all.hasNext() ? "," : lineBreak);
        }
    }
}
