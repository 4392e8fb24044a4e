package dev.confab.internal.concurrent;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** A cache without locks that holds its objects weakly. Hashes share slots, so callers must check what they get. Thread-safe. */
public final class WeakSlots<T> {

    private static final int SLOTS = 1_024;

    private final AtomicReferenceArray<@Nullable WeakReference<T>> slots = new AtomicReferenceArray<>(SLOTS);

    public @Nullable T get(int hash) {
        WeakReference<T> slot = slots.get(hash & (SLOTS - 1));
        return slot == null ? null : slot.get();
    }

    public T put(int hash, T value) {
        slots.set(hash & (SLOTS - 1), new WeakReference<>(value));
        return value;
    }
}
