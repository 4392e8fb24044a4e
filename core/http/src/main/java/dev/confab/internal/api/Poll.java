package dev.confab.internal.api;

import dev.confab.internal.http.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the answer to a call from {@link Call#state}. It is polled again after changes until it returns one. One thread at a time. */
interface Poll {
    /**
     * Returns the answer, or null to wait on. It checks the caller's rights each time.
     *
     * @param isLast whether the time is over, so that it must answer
     */
    @Nullable
    Response poll(boolean isLast);

    /** A commit in one of these namespaces triggers a poll at once; any other change does within a second. */
    default List<String> namespaces() {
        return List.of();
    }
}
