package dev.confab.internal.supervision;

import dev.confab.internal.text.Shortage;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one thread or part of a node reports to its {@link Supervisor}. Reporting allocates nothing and never throws; without heap it pauses briefly. Do not report what
 * the application's code throws. Thread-safe.
 */
public final class Vitals {

    private static final int FRAMES_SHOWN = 3;

    static { // loads now what a report needs
        var unusedShortage = Shortage.of(new IOException("", new OutOfMemoryError("")));
        var unusedError = errorIn(new IOException());
        var unusedFailure = isFailedInitializer(new NoClassDefFoundError(""));
    }

    private final Supervisor supervisor;
    private final String name;
    private final long taskNanosMax;
    private volatile long busySinceNanos;
    private volatile @Nullable Thread busyThread;
    private volatile @Nullable Throwable brokenBy;
    private volatile @Nullable Throwable lostBy;

    Vitals(Supervisor supervisor, String name, long taskNanosMax) {
        this.supervisor = supervisor;
        this.name = name;
        this.taskNanosMax = taskNanosMax;
    }

    /** Returns the {@code Error} that a failure is or wraps, as those of futures do; null if there is none. */
    public static @Nullable Error errorIn(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < Shortage.CAUSES_MAX; depth++, cause = cause.getCause()) {
            if (cause instanceof Error error) {
                return error;
            }
        }
        return null;
    }

    /** For a part that starts further threads. */
    public Supervisor supervisor() {
        return supervisor;
    }

    /** The calling thread begins a task. */
    public void busy() {
        busySinceNanos = supervisor.now();
        busyThread = Thread.currentThread();
    }

    public void idle() {
        busyThread = null;
    }

    /** A task was cut short. After an {@code Error} or a shortage the repairs run; anything else is logged as a bug. */
    public void failed(Throwable failure) {
        try {
            Error error = errorIn(failure);
            if (isFailedInitializer(error)) {
                lost(failure);
            } else if (error != null || Shortage.of(failure) != null) {
                supervisor.note(failure);
            } else {
                supervisor.logBug(name, failure);
            }
        } catch (Error e) {
            supervisor.note(e);
        }
    }

    /** As {@link #failed}, for a thread that deals with exceptions itself. */
    public void failedIfError(Throwable failure) {
        if (errorIn(failure) != null) {
            failed(failure);
        }
    }

    /** As {@link CompletableFuture#whenComplete}, but what the action throws is reported, not swallowed. */
    public <T> void whenComplete(CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> action) {
        var unused = future.whenComplete((result, failure) -> {
            try {
                action.accept(result, failure);
            } catch (RuntimeException | Error e) {
                failed(e);
            }
        });
    }

    /** This part does not work. The repairs run until it is {@link #repaired}. */
    public void broke(Throwable cause) {
        brokenBy = cause;
        if (isFailedInitializer(errorIn(cause))) {
            lost(cause);
        }
        supervisor.note(cause);
    }

    public void repaired() {
        brokenBy = null;
    }

    /** Only a restart of the process brings this part back. */
    public void lost(Throwable cause) {
        if (lostBy == null) {
            lostBy = cause;
        }
        supervisor.note(cause);
    }

    /** Ends the supervision of a part that was closed. A loss stays known. */
    public void close() {
        if (lostBy == null) {
            supervisor.remove(this);
        }
    }

    public boolean isBroken() {
        return brokenBy != null;
    }

    public boolean isStalled() {
        return busyNanos() > taskNanosMax;
    }

    /** For how long the present task has run; 0 if there is none. */
    public long busyNanos() {
        return busyThread == null ? 0 : supervisor.now() - busySinceNanos;
    }

    boolean isWell() {
        return brokenBy == null && lostBy == null && !isStalled();
    }

    Optional<String> loss() {
        return Optional.ofNullable(lostBy)
                .map(cause -> name + " cannot be repaired after " + cause + "; restart the process");
    }

    Optional<String> problem() {
        Thread thread = busyThread;
        if (thread != null && isStalled()) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(busyNanos());
            return Optional.of(name + " has been stalled for " + seconds + " s at " + topFrames(thread)
                    + "; check that the log's output is read and the disk answers, or take a thread dump");
        }
        return Optional.ofNullable(brokenBy).map(cause -> name + " is being repaired: " + Supervisor.explain(cause));
    }

    private static String topFrames(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .filter(frame -> !frame.startsWith("jdk.internal.") && !frame.startsWith("java.util.concurrent."))
                .limit(FRAMES_SHOWN)
                .collect(Collectors.joining(" < "));
    }

    /** The JVM never runs a failed initializer again (JLS 12.4.2). Only the text tells that from a class that is missing on all nodes. */
    private static boolean isFailedInitializer(@Nullable Error error) {
        return error instanceof ExceptionInInitializerError
                || (error instanceof NoClassDefFoundError
                        && String.valueOf(error.getMessage()).startsWith("Could not initialize class"));
    }
}
