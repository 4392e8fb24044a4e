package dev.confab.guarantees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.guarantees.Promise.Listener;
import dev.confab.guarantees.Promise.OnChange;
import dev.confab.watch.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** One subscription, which checks its promise inside each call. Thread-safe. */
final class Calls {

    private final String name;
    private final Promise promise;
    private final Checker checker;
    private final LongUnaryOperator lastCallAfter;
    private final AtomicLong newestTold = new AtomicLong();
    private volatile Subscription subscription = () -> {};
    private volatile boolean closesItself;
    private volatile boolean hasClosedItself;
    private volatile @Nullable Map<Way, Long> readAfterClose;

    /** @param lastCallAfter gives the number that the last call tells of, from that of the last change */
    private Calls(String name, Promise promise, Checker checker, LongUnaryOperator lastCallAfter) {
        this.name = name;
        this.promise = promise;
        this.checker = checker;
        this.lastCallAfter = lastCallAfter;
    }

    /** Subscribes all listeners of the {@link Promises}. */
    static List<Calls> subscribeAll(Application application, Timeline timeline, Checker checker) {
        List<Calls> all = new ArrayList<>();
        for (Listener promise : Promises.of(Listener.class)) {
            all.add(new Calls(promise.name(), promise, checker, last -> last)
                    .subscribe(told -> promise.subscribing().subscribe(application, told)));
        }
        for (OnChange promise : Promises.of(OnChange.class)) {
            application.readers().forEach((way, reader) -> {
                if (reader instanceof Way.SettingReader<?> setting) {
                    String name = promise.name() + " (" + way.name() + ")";
                    all.add(new Calls(name, promise, checker, last -> timeline.valueAfter(last, way))
                            .subscribe(told -> setting.subscribe(promise.method(), told, application.executor())));
                }
            });
        }
        return all;
    }

    private Calls subscribe(Function<LongConsumer, Subscription> subscribing) {
        subscription = subscribing.apply(this::onCall);
        return this;
    }

    private void onCall(long told) {
        // Confab would only log an exception.
        checker.require(name, () -> checker.compare(name, checker.read(promise), told));
        long before = newestTold.getAndAccumulate(told, Math::max);
        if (!isDispatchedByConfab()) {
            return;
        }
        if (told <= before) {
            checker.fail(name + ": calls come in order", "told of change " + told + " after " + before);
        }
        if (hasClosedItself) {
            checker.fail(name + ": no call after close", "told of change " + told + " after a call had closed it");
        } else if (closesItself) {
            subscription.close();
            hasClosedItself = true;
        }
    }

    private boolean isDispatchedByConfab() {
        return !(promise instanceof Listener listener) || listener.isDispatchedByConfab();
    }

    /** Waits for the call that tells of that change, which must have come after the subscription and must be the last. */
    void awaitLastCall(long lastChange) {
        long expected = lastCallAfter.applyAsLong(lastChange);
        checker.require(
                name + ": the last call has the last value",
                () -> await().pollInSameThread()
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(2))
                        .untilAsserted(() -> assertThat(newestTold).hasValue(expected)));
    }

    /** The next call closes the subscription. */
    void closeInNextCall() {
        closesItself = true;
    }

    /** Closes it while calls may be due, for {@link #checkNoLateCall}. */
    void closeAndRead() {
        subscription.close();
        readAfterClose = checker.read(promise);
    }

    /**
     * A call that has begun may reach the listener after {@code close}, so the time proves nothing. But when it began, its change could be
     * read. So a call began too late if it told of a change that could not yet be read after {@code close}.
     */
    void checkNoLateCall() {
        Map<Way, Long> values = readAfterClose;
        if (values != null && isDispatchedByConfab()) {
            checker.compare(name + ": no call after close", values, newestTold.get());
        }
    }

    void close() {
        subscription.close();
    }
}
