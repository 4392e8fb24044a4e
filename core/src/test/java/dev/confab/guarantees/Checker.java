package dev.confab.guarantees;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads by the ways of an application, and compares that with the {@link Timeline}. Thread-safe. */
final class Checker {

    private final String situation;
    private final Application application;
    private final Timeline timeline;
    private final Failures failures;
    private final Map<Way, Long> newestRead = new ConcurrentHashMap<>();
    private final AtomicInteger turn = new AtomicInteger();

    /** @param situation for the failures, such as {@code SLOW decoders, new node} */
    Checker(String situation, Application application, Timeline timeline, Failures failures) {
        this.situation = situation;
        this.application = application;
        this.timeline = timeline;
        this.failures = failures;
    }

    /** Checks that the ways which the promise covers read at least the change with that number now. */
    void check(Promise promise, long told) {
        compare(promise.name(), read(promise), told);
    }

    Map<Way, Long> read(Promise promise) {
        return read(way -> promise.covers().contains(way.kind()));
    }

    /** Reads once by each of those ways. They take turns at being first, since each read gives the others time to catch up. */
    Map<Way, Long> read(Predicate<Way> isCovered) {
        List<Way> ways = new ArrayList<>(
                application.readers().keySet().stream().filter(isCovered).toList());
        Collections.rotate(ways, turn.getAndIncrement());
        Map<Way, Long> values = new LinkedHashMap<>();
        ways.forEach(way -> values.put(way, read(way)));
        values.forEach((way, value) -> {
            if (timeline.valueAfter(value, way) != value) {
                fail("only stored values are read", way, "read " + value);
            }
        });
        return values;
    }

    private long read(Way way) {
        long before = newestRead.getOrDefault(way, 0L);
        List<Long> numbers =
                Objects.requireNonNull(application.readers().get(way)).read();
        long value = Collections.min(numbers);
        if (value != Collections.max(numbers)) {
            fail("one read is whole", way, "read " + numbers);
        }
        if (value < before) {
            fail("reads never go back", way, "read " + value + " after " + before);
        }
        newestRead.merge(way, value, Math::max);
        return value;
    }

    /** Checks that those values are at least as new as the change with that number. */
    void compare(String promise, Map<Way, Long> values, long told) {
        values.forEach((way, value) -> {
            long expected = timeline.valueAfter(told, way);
            if (value < expected) {
                fail(
                        promise,
                        way,
                        "told of change " + told + ", so expected at least " + expected + ", but read " + value);
            }
        });
    }

    private void fail(String promise, Way way, String what) {
        fail(promise + " | " + way.name(), what);
    }

    void fail(String promise, String what) {
        failures.add(situation + " | " + promise, what);
    }

    /** Runs the check of each promise on a thread of its own, all at once. */
    <P extends Promise> void requireEach(List<P> promises, Consumer<P> check) {
        List<CompletableFuture<Void>> running = promises.stream()
                .map(promise -> CompletableFuture.runAsync(
                        () -> require(promise.name(), () -> check.accept(promise)), Threads.ONE_PER_TASK))
                .toList();
        CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new)).join();
    }

    /** As {@link Failures#require}. */
    void require(String promise, Runnable step) {
        failures.require(situation + " | " + promise, step);
    }
}
