package dev.confab.internal.concurrent;

import java.util.concurrent.CompletionException;

/** What a future failed with. */
public final class Failures {

    private Failures() {}

    /** Returns the cause of a {@link CompletionException}, in which dependent futures wrap a failure; else the failure itself. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }
}
