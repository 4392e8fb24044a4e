package dev.confab.history;

import dev.confab.internal.text.Escapes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A key that becomes temporary, stops being so, or ends at another time. Immutable. */
public final class ExpiryChange {

    private final String key;
    private final @Nullable Instant before;
    private final @Nullable Instant after;

    /** Null stands for no expiry. */
    public ExpiryChange(String key, @Nullable Instant before, @Nullable Instant after) {
        this.key = key;
        this.before = before;
        this.after = after;
    }

    /** A key with a temporary value, or an item that a temporary list lacks. */
    public String key() {
        return key;
    }

    /** When it was to end; empty if it was not temporary. */
    public Optional<Instant> before() {
        return Optional.ofNullable(before);
    }

    /** When it ends now; empty if it is not temporary. */
    public Optional<Instant> after() {
        return Optional.ofNullable(after);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ExpiryChange change
                && key.equals(change.key)
                && Objects.equals(before, change.before)
                && Objects.equals(after, change.after);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, before, after);
    }

    /** Such as {@code limit is temporary until 2026-01-02T03:04:05Z}. */
    @Override
    public String toString() {
        return Escapes.cell(key)
                + (after == null
                        ? " is no longer temporary"
                        : " is temporary until " + after.truncatedTo(ChronoUnit.SECONDS));
    }
}
