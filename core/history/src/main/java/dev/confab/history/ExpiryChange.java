package dev.confab.history;

import dev.confab.internal.text.Escapes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A key that becomes temporary, stops being so, or ends at another time. It may be an item that a temporary list lacks. Immutable.
 *
 * @param before when it was to end; empty if it was not temporary
 * @param after when it ends now; empty if it is not temporary
 */
public record ExpiryChange(String key, Optional<Instant> before, Optional<Instant> after) {

    /** Such as {@code limit is temporary until 2026-01-02T03:04:05Z}. */
    @Override
    public String toString() {
        return Escapes.cell(key)
                + after.map(due -> " is temporary until " + due.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(" is no longer temporary");
    }
}
