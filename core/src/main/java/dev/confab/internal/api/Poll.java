package dev.confab.internal.api;

import dev.confab.internal.http.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the answer to a call from {@link Call#state}. It is asked again after changes until it has something to say. One thread at a time. */
interface Poll {
    /**
     * Returns the answer, or null to wait on. It checks the caller's rights each time.
     *
     * @param isLast whether the time is over, so that it must answer
     */
    @Nullable
    Response poll(boolean isLast);

    /** The namespaces whose commits it is asked after at once. After other changes it is asked within a second. */
    default List<String> namespaces() {
        return List.of();
    }
}
