package dev.confab.internal.concurrent;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is created on its first use, so that the start of a node does not pay for loading its classes. Thread-safe. */
public final class Lazy<T> {

    private final Supplier<T> factory;
    private volatile @Nullable T value;

    public Lazy(Supplier<T> factory) {
        this.factory = factory;
    }

    public T get() {
        T created = value;
        return created != null ? created : create();
    }

    private synchronized T create() {
        T created = value;
        if (created == null) {
            created = factory.get();
            value = created;
        }
        return created;
    }
}
