package dev.confab.cli;

import dev.confab.internal.json.JsonObject;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What became of one key. Immutable. */
record ValueChange(String key, Optional<String> before, Optional<String> after) {
    static ValueChange of(JsonObject change) {
        return new ValueChange(change.text("key"), change.findText("before"), change.findText("after"));
    }

    /** Returns this with the plaintext of the values that the user's keys open. */
    ValueChange opened(String namespace, Secrets secrets, ConfabCommand program) {
        UnaryOperator<String> open =
                stored -> secrets.isSealed(stored) ? program.keyFiles().open(namespace, key, stored) : stored;
        return new ValueChange(key, before.map(open), after.map(open));
    }
}
