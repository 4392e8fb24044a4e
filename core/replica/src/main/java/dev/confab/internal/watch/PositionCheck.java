package dev.confab.internal.watch;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds out why a listener resumed ahead of its node: the node lags, or the position is of another cluster. That is known once the
 * view has all that was committed before the listener resumed. Immutable; the checks run on the node loop.
 */
record PositionCheck(Predicate<Duration> isViewYoungerThan, Executor later, LongSupplier nanoTime) {

    /** For a store that has no cluster to ask. */
    static final PositionCheck NEVER = new PositionCheck(bound -> false, task -> {}, () -> 0);

    /** Does nothing unless the subscription is ahead. */
    void begin(WatchSubscription subscription, Supplier<NamespaceView> present) {
        checkLater(subscription, present, nanoTime.getAsLong());
    }

    private void checkLater(WatchSubscription subscription, Supplier<NamespaceView> present, long resumedNanos) {
        if (subscription.isAhead()) {
            later.execute(() -> check(subscription, present, resumedNanos));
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
