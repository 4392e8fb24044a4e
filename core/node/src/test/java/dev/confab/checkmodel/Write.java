package dev.confab.checkmodel;

import dev.confab.Author;
import dev.confab.internal.state.Operation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One random write. Immutable.
 *
 * @param edits the single keys that it names
 * @param dryRun gives the failure that a dry run predicts; null if this way has none
 * @param target the revision that a rollback restores; 0 for other writes
 */
record Write(
        Kind kind,
        String text,
        List<Edit> edits,
        Function<Author, CompletableFuture<?>> call,
        @Nullable Function<Author, Optional<RuntimeException>> dryRun,
        long target) {

    Write(
            Kind kind,
            String text,
            List<Edit> edits,
            Function<Author, CompletableFuture<?>> call,
            @Nullable Function<Author, Optional<RuntimeException>> dryRun) {
        this(kind, text, edits, call, dryRun, 0);
    }

    enum Kind {
        CHECKED,
        /** An import that names only its keys. */
        MERGE,
        /** An import that names all keys of its namespace. */
        REPLACE,
        /** Is judged by what its promotion would do. */
        ROLLOUT,
        /** An undo, or the control of a rollout. */
        NEVER_REFUSED
    }

    boolean isImport() {
        return kind == Kind.MERGE || kind == Kind.REPLACE;
    }

    /** A null value is a removal. */
    record Edit(String namespace, String key, @Nullable String value) {
        Operation operation() {
            return value == null ? new Operation.Remove(namespace, key) : new Operation.Put(namespace, key, value);
        }

        @Override
        public String toString() {
            return namespace + ":" + key + (value == null ? " removed" : "=" + value);
        }
    }
}
