package dev.confab.internal.local;

import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether a node has a configuration to serve, what it waits for if not, and what went wrong for good. Thread-safe. */
public final class Readiness {

    /** What a node waits for unless more is known. */
    public static final String FIRST_STATE = "the first state of the cluster";

    private static final Log log = Log.of(Readiness.class);

    private final String node;
    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private final PeerRejections peerRejections;
    private volatile Supplier<String> waitingFor = () -> FIRST_STATE;
    private volatile Supplier<Optional<String>> waitingFirstFor = Optional::empty;
    private volatile Supplier<List<String>> causes = List::of;
    private volatile String advice = "";
    private volatile @Nullable String failure;
    private volatile boolean allowsFallback = true;

    public Readiness(String node, PeerRejections peerRejections) {
        this.node = node;
        this.peerRejections = peerRejections;
    }

    public void waitsFor(String what) {
        waitsFor(() -> what);
    }

    /** @param what asked whenever the text is needed, on any thread */
    public void waitsFor(Supplier<String> what) {
        waitingFor = what;
    }

    /** While that text is present, it replaces the one of {@link #waitsFor}. It is asked for on any thread. */
    public void waitsFirstFor(Supplier<Optional<String>> what) {
        waitingFirstFor = what;
    }

    /** Adds those causes to whatever the node waits for; they are asked for on any thread. */
    public void explainWith(Supplier<List<String>> causes) {
        this.causes = causes;
    }

    /** Ends the message of a wait that has failed with that way out; null for none. */
    public void advise(@Nullable String wayOut) {
        advice = wayOut == null ? "" : ". " + wayOut;
    }

    /** From now on {@link #await} fails if the node is late, even if there is a fallback. */
    public void refuseFallback() {
        allowsFallback = false;
    }

    public void ready() {
        first.complete(null);
    }

    /** Runs the action once the node is ready; never if it fails or is closed before. */
    public void whenReady(Runnable action, Executor executor) {
        var unused = first.thenRunAsync(action, executor);
    }

    /** Says that the node was closed before. */
    public void end(Throwable cause) {
        first.completeExceptionally(cause);
    }

    /** Says that it will not get better by itself; the first reason stays, and is logged once, however often it shows. */
    public synchronized void fail(String why) {
        if (!why.equals(failure)) {
            log.error("[{}] {}", node, why);
        }
        if (failure == null) {
            failure = why;
            first.completeExceptionally(new IllegalStateException("node " + node + " cannot go on: " + why));
        }
    }

    public boolean isReady() {
        return first.isDone() && !first.isCompletedExceptionally();
    }

    /** Whether {@link #fail} was called. */
    public boolean hasFailed() {
        return failure != null;
    }

    /** Whether the node became ready, failed or was closed. */
    public boolean isDecided() {
        return first.isDone();
    }

    /** What went wrong for good, or who turns this node away; absent while nothing is wrong. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure).or(peerRejections::standing);
    }

    /** @param fallback what is shown until then; null where there is nothing, and being late is an error */
    public void await(Duration atMost, @Nullable String fallback) {
        await(atMost, System.nanoTime(), fallback);
    }

    /** As the other, for a wait that began at that {@link System#nanoTime}. */
    public void await(Duration atMost, long beginNanos, @Nullable String fallback) {
        try {
            first.get(atMost.toNanos() - (System.nanoTime() - beginNanos), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while node " + node + " was not ready", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            if (fallback == null || !allowsFallback) {
                throw new IllegalStateException(
                        "node " + node + " is not ready after " + atMost + ", it waits for: " + waiting() + advice, e);
            }
            log.warn("[{}] is not ready after {} and serves {}; it waits for: {}", node, atMost, fallback, waiting());
        }
    }

    /** What a node that is not ready waits for, who turns it away, and what else keeps it out. */
    public String waiting() {
        String waits = waitingFirstFor.get().orElseGet(waitingFor); // may name a cause already
        return Stream.concat(peerRejections.standing().stream(), causes.get().stream())
                .filter(cause -> !waits.contains(cause))
                .reduce(waits, (text, cause) -> text + "; " + cause);
    }
}
