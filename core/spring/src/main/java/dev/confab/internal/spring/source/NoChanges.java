package dev.confab.internal.spring.source;

import java.util.concurrent.CompletableFuture;

/** The properties of an application without a node. */
public final class NoChanges implements PropertyChanges {

    @Override
    public void onUpdate(CompletableFuture<Void> done) {}

    @Override
    public void atOneRevision(Runnable action) {
        action.run();
    }
}
