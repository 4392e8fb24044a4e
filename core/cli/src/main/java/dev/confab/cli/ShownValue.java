package dev.confab.cli;

import java.util.Map;

/** A value among many in JSON output. */
final class ShownValue {

    private ShownValue() {}

    /** Returns the member {@code value} without passwords, and {@code hidden} if it is not the whole value. */
    static Map<String, Object> json(String key, String value) {
        String shown = Differences.shown(key, value);
        return Json.object("value", shown, "hidden", shown.equals(value) ? null : true);
    }
}
