package dev.confab.internal.statuspage;

import dev.confab.internal.text.Escapes;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a record as a JSON object: its parts by name, without those that are null. Confined to one thread. */
final class RecordJson {

    private final StringBuilder out = new StringBuilder();

    private RecordJson() {}

    static String write(Record value) {
        RecordJson writer = new RecordJson();
        writer.append(value);
        return writer.out.append('\n').toString();
    }

    private void append(Object value) {
        if (value instanceof Record part) {
            appendRecord(part);
        } else if (value instanceof List<?> list) {
            appendList(list);
        } else if (value instanceof Number || value instanceof Boolean) {
            out.append(value);
        } else {
            out.append(Escapes.json(value.toString()));
        }
    }

    private void appendRecord(Record part) {
        String separator = "";
        out.append('{');
        for (RecordComponent component : part.getClass().getRecordComponents()) {
            Object value = value(part, component);
            if (value != null) {
                out.append(separator).append('"').append(component.getName()).append("\":");
                append(value);
                separator = ",";
            }
        }
        out.append('}');
    }

    private static @Nullable Object value(Record part, RecordComponent component) {
        try {
            return component.getAccessor().invoke(part);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private void appendList(List<?> list) {
        String separator = "";
        out.append('[');
        for (Object element : list) {
            out.append(separator);
            append(element);
            separator = ",";
        }
        out.append(']');
    }
}
