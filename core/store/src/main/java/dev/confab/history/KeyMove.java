package dev.confab.history;

import dev.confab.internal.text.Escapes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The new place of one key in the order of its namespace, or of several that follow each other. Immutable. */
public final class KeyMove {

    private final List<String> keys;
    private final @Nullable String follows;

    /** Those keys come right after {@code follows}, or first if that is null. */
    public KeyMove(List<String> keys, @Nullable String follows) {
        this.keys = List.copyOf(keys);
        this.follows = follows;
    }

    /** In their new order. */
    public List<String> keys() {
        return keys;
    }

    /** The key right before them; empty if they come first. */
    public Optional<String> follows() {
        return Optional.ofNullable(follows);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyMove move && keys.equals(move.keys) && Objects.equals(follows, move.follows);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keys, follows);
    }

    /** Such as {@code b, c now come after a}. */
    @Override
    public String toString() {
        return keys.stream().map(Escapes::cell).collect(Collectors.joining(", "))
                + (keys.size() == 1 ? " now comes " : " now come ")
                + (follows == null ? "first" : "after " + Escapes.cell(follows));
    }
}
