package dev.confab.internal.concurrent;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Objects;

/**
 * A value for each instance of a released record, which cannot get another component. It lives as long as that instance, and is no part
 * of its equality or of its copies. Thread-safe.
 */
public final class Attachments<R extends Record, V> {

    private final Cache<R, V> byIdentity =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();
    private final V absent;

    /** @param absent the value of instances that have none attached */
    public Attachments(V absent) {
        this.absent = absent;
    }

    /** Attaches the value and returns the instance. */
    public R attach(R instance, V value) {
        byIdentity.put(instance, value);
        return instance;
    }

    public V of(R instance) {
        return Objects.requireNonNullElse(byIdentity.getIfPresent(instance), absent);
    }
}
