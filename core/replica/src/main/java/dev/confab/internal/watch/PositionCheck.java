package dev.confab.internal.watch;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds out why a listener resumed ahead of its node: the node lags, or the position is of another history. That is known once the
 * view has all that was committed before the listener resumed. Immutable; the checks run on the node loop.
 */
record PositionCheck(
        Predicate<Duration> isViewYoungerThan, BiConsumer<Duration, Runnable> later, LongSupplier nanoTime) {

    /** For a store that has no cluster to ask. */
    static final PositionCheck NEVER = new PositionCheck(bound -> false, (pause, task) -> {}, () -> 0);

    private static final long PAUSE_NANOS_MIN = Duration.ofMillis(100).toNanos();
    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(2).toNanos();

    /** Does nothing unless the subscription is ahead. */
    void begin(WatchSubscription subscription, Supplier<NamespaceView> present) {
        checkLater(subscription, present, nanoTime.getAsLong());
    }

    private void checkLater(WatchSubscription subscription, Supplier<NamespaceView> present, long resumedNanos) {
        if (subscription.isAhead()) {
            long pauseNanos = Math.min(PAUSE_NANOS_MAX, Math.max(PAUSE_NANOS_MIN, nanoTime.getAsLong() - resumedNanos));
            later.accept(Duration.ofNanos(pauseNanos), () -> check(subscription, present, resumedNanos));
        }
    }

    private void check(WatchSubscription subscription, Supplier<NamespaceView> present, long resumedNanos) {
        if (isViewYoungerThan.test(Duration.ofNanos(nanoTime.getAsLong() - resumedNanos))) {
            NamespaceView view = present.get();
            subscription.post(mailbox -> mailbox.onCaughtUp(view));
        } else {
            checkLater(subscription, present, resumedNanos);
        }
    }
}
