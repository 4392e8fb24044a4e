package dev.confab.internal.spring.source;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The properties of an application without a node. */
public final class NoChanges implements PropertyChanges {

    @Override
    public void listen(Consumer<Set<String>> listener) {}

    @Override
    public void onUpdate(CompletableFuture<Void> done) {}

    @Override
    public void atOneRevision(Runnable action) {
        action.run();
    }
}
