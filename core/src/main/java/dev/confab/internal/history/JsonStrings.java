package dev.confab.internal.history;

import dev.confab.internal.text.Escapes;
import org.jspecify.annotations.Nullable;

/** Texts as JSON, on one line. */
public final class JsonStrings {

    private JsonStrings() {}

    /** Adds a member to an object that has one already; none where the value is null. */
    public static void field(StringBuilder line, String name, @Nullable String value) {
        if (value != null) {
            line.append(",\"").append(name).append("\":").append(Escapes.json(value));
        }
    }
}
