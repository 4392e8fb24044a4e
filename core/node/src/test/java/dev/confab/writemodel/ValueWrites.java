package dev.confab.writemodel;

import static dev.confab.writemodel.Ending.COMMITTED;
import static dev.confab.writemodel.Ending.CONFLICT;

import dev.confab.model.Pending;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Writes of single keys, now or later. Nothing falls due during the test. */
final class ValueWrites {

    private static final Duration EXPIRY = Duration.ofDays(1);

    /** After all expiries, so that the order of what is due does not depend on the clock. */
    private static final Duration DUE = EXPIRY.multipliedBy(2);

    private ValueWrites() {}

    static Write put(Draw draw, String key) {
        String text = draw.text();
        return new Write(
                by -> by.map(draw.namespace).put(key, text),
                context -> context.now().put(key, text));
    }

    static Write putIfChanged(Draw draw) {
        String key = draw.key();
        String text = draw.textFor(key);
        return new Write(
                by -> by.map(draw.namespace).putIfChanged(key, text),
                context -> context.now().has(key, text)
                        ? context.now().abortRolloutOf(key)
                        : context.now().put(key, text));
    }

    static Write compareAndSet(Draw draw) {
        String key = draw.key();
        long version = draw.version(key);
        String text = draw.text();
        return new Write(
                by -> by.map(draw.namespace).compareAndSet(key, version, text),
                context -> context.now().version(key) == version ? context.now().put(key, text) : CONFLICT);
    }

    static Write remove(Draw draw) {
        String key = draw.key();
        return new Write(
                by -> by.map(draw.namespace).remove(key),
                context -> context.now().remove(key));
    }

    /** Spans the plain and the sealed namespace. */
    static Write transaction(Draw draw) {
        Space other = draw.space == Space.PLAIN ? Space.SEALED : Space.PLAIN;
        String key = draw.key();
        long version = draw.version(key);
        String text = draw.text();
        return new Write(
                by -> by.transaction()
                        .ifVersion(draw.namespace, key, version)
                        .remove(draw.namespace, key)
                        .put(other.namespace(), key, text)
                        .commit(),
                context -> context.now().version(key) == version
                        ? context.now().remove(key).and(context.in(other).put(key, text))
                        : CONFLICT);
    }

    static Write putTemporary(Draw draw) {
        String key = draw.key();
        String text = draw.text();
        return new Write(
                by -> by.map(draw.namespace).put(key, text, EXPIRY),
                context -> context.now().putTemporary(key, text));
    }

    static Write schedule(Draw draw) {
        String key = draw.key();
        String text = draw.text();
        return new Write(
                by -> by.transaction()
                        .put(draw.namespace, key, text)
                        .effectiveAt(Instant.now().plus(DUE).truncatedTo(ChronoUnit.MILLIS))
                        .commit(),
                context -> {
                    context.now().scheduled.put(context.now().revision, Map.entry(key, text));
                    return COMMITTED.and(context.now().check(key, text));
                });
    }

    /** Schedules something if there is nothing to cancel. */
    static Write cancel(Draw draw) {
        return draw.pending().map(ValueWrites::cancel).orElseGet(() -> schedule(draw));
    }

    private static Write cancel(Pending pending) {
        return new Write(by -> by.cancel(pending), context -> {
            boolean wasPending = context.now().scheduled.keySet().remove(pending.revision())
                    || context.now().temporary.values().remove(pending.revision());
            return wasPending ? COMMITTED : CONFLICT;
        });
    }
}
