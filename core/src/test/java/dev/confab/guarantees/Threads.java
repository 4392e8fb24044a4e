package dev.confab.guarantees;

import static dev.confab.testing.TestCluster.PATIENCE;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Runs the tasks of a test beside each other, and limits its waits. */
final class Threads {

    static final Executor ONE_PER_TASK = task -> {
        Thread thread = new Thread(task, "guarantees");
        thread.setDaemon(true);
        thread.start();
    };

    private Threads() {}

    /** As {@code join}, but fails if the future does not complete in time. */
    static <T> T joinInTime(CompletableFuture<T> future) {
        return future.copy().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }
}
