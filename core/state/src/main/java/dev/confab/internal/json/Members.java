package dev.confab.internal.json;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The members of a JSON object that is being made, in their order. Not thread-safe. */
public final class Members extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1L;

    Members() {}

    /** Adds a member, unless its value is null or an empty optional. */
    public Members with(String name, @Nullable Object value) {
        Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        if (present != null) {
            put(name, present);
        }
        return this;
    }

    /** Adds those members. */
    public Members withAll(Map<String, ?> more) {
        more.forEach(this::with);
        return this;
    }
}
