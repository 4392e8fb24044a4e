package dev.confab.internal.watch;

import dev.confab.internal.access.ApiAccess;
import dev.confab.watch.Delivery;
import dev.confab.watch.Watch;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Watch} asks for. Immutable.
 *
 * @param queueMax how many events may wait; 1 in {@link Delivery#LATEST}
 * @param executor the application's own; null for the node's threads for listeners
 */
public record WatchRequest(
        Selection selection,
        Start start,
        Delivery mode,
        int queueMax,
        @Nullable Executor executor) {

    /** What the node needs of a {@link Watch}. */
    public static final ApiAccess<Function<Watch, WatchRequest>> OF = ApiAccess.to(Watch.class);

    static WatchRequest of(Watch watch) {
        return OF.get().apply(watch);
    }

    /** Keys and mode, for logs and messages. */
    @Override
    public String toString() {
        return selection + ", " + mode;
    }
}
