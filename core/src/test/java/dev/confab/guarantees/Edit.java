package dev.confab.guarantees;

import dev.confab.Rollout;
import dev.confab.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A put, or without a value a removal. Immutable. */
record Edit(String namespace, String key, @Nullable String value) {

    static Edit put(String key, String value) {
        return new Edit(Application.NAMESPACE, key, value);
    }

    static Edit remove(String key) {
        return new Edit(Application.NAMESPACE, key, null);
    }

    /** Returns edits with the same effect on the layers, which leave the value in the parent. */
    List<Edit> movedToParent() {
        return List.of(new Edit(Application.PARENT, key, value), remove(key));
    }

    Transaction addTo(Transaction transaction) {
        return value == null ? transaction.remove(namespace, key) : transaction.put(namespace, key, value);
    }

    Rollout addTo(Rollout rollout) {
        return value == null ? rollout.remove(namespace, key) : rollout.put(namespace, key, value);
    }
}
