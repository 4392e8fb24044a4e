package dev.confab.internal.json;

import dev.confab.internal.text.Escapes;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Maps, lists, texts, numbers and booleans as JSON on one line. */
public final class Json {

    private final StringBuilder text = new StringBuilder();

    private Json() {}

    /** Returns an object of names and values in turn; those that are null or an empty optional are left out. */
    public static Members object(@Nullable Object... namesAndValues) {
        Members members = new Members();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            members.with(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return members;
    }

    /** Returns a new object with those members. */
    public static Members copyOf(Map<String, ?> members) {
        Members copy = new Members();
        members.forEach(copy::with);
        return copy;
    }

    /** As {@link #write}, with a line break at the end. */
    public static String line(Object value) {
        return write(value) + "\n";
    }

    public static String write(Object value) {
        Json json = new Json();
        json.append(value);
        return json.text.toString();
    }

    private void append(@Nullable Object value) {
        if (value instanceof JsonObject object) {
            append(object.members());
        } else if (value instanceof Map<?, ?> members) {
            text.append('{');
            for (Iterator<? extends Map.Entry<?, ?>> all = members.entrySet().iterator(); all.hasNext(); ) {
                Map.Entry<?, ?> member = all.next();
                text.append(Escapes.json(String.valueOf(member.getKey()))).append(':');
                append(member.getValue());
                text.append(all.hasNext() ? "," : "");
            }
            text.append('}');
        } else if (value instanceof Collection<?> elements) {
            text.append('[');
            for (Iterator<?> all = elements.iterator(); all.hasNext(); ) {
                append(all.next());
                text.append(all.hasNext() ? "," : "");
            }
            text.append(']');
        } else if (value == null
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof JsonParser.Numeral) {
            text.append(value);
        } else {
            text.append(Escapes.json(value.toString()));
        }
    }
}
