package dev.confab.history;

import dev.confab.internal.text.Escapes;
import java.util.List;
import java.util.Optional;

/**
 * The new place of one key in the order of its namespace, or of several that follow each other. Immutable.
 *
 * @param keys in their new order
 * @param follows the key right before them; empty if they come first
 */
public record KeyMove(List<String> keys, Optional<String> follows) {

    public KeyMove {
        keys = List.copyOf(keys);
    }

    /** Such as {@code b, c now come after a}. */
    @Override
    public String toString() {
        String verb = keys.size() == 1 ? " now comes " : " now come ";
        return Escapes.cell(
                String.join(", ", keys) + verb + follows.map("after "::concat).orElse("first"));
    }
}
