package dev.confab.internal.client;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Decides when a client may start: with the first answer, or with its copy on disk if none comes soon. A refusal fails the wait of a
 * client without values, which still goes on polling. Thread-safe, except for {@link #afterPoll}.
 */
final class ClientStart {

    /** One failed poll may only have met a node that restarts. */
    private static final int FAILURES_MAX = 3;

    private static final Log LOG = Log.of(ClientStart.class);

    private final PeerId client;
    private final LocalState local;
    private final Readiness readiness;
    private final Poller poller;
    private final Function<Instant, Duration> timeSince;
    private final Head first;
    private final AtomicBoolean hasUnconfirmedCopy;
    private final CompletableFuture<Void> shown = new CompletableFuture<>();
    private final CompletableFuture<Void> refused = new CompletableFuture<>();
    private final CompletableFuture<Void> unreachable = new CompletableFuture<>();

    /** Call it before the first poll: what the replica has by then is its copy. */
    ClientStart(
            PeerId client,
            LocalState local,
            Readiness readiness,
            Poller poller,
            Function<Instant, Duration> timeSince) {
        this.client = client;
        this.local = local;
        this.readiness = readiness;
        this.poller = poller;
        this.timeSince = timeSince;
        this.first = local.replica().state().head();
        this.hasUnconfirmedCopy = new AtomicBoolean(first.revision() > 0);
        if (hasUnconfirmedCopy.get()) {
            readiness.ready();
        }
    }

    /** On the loop. The next poll may have failed by now, so new values count as an answer too. */
    void afterPoll() {
        boolean isAnswered =
                poller.isServed() || !local.replica().state().head().equals(first);
        if (isAnswered && !shown.isDone()) {
            var unused = local.view().whenShown().thenRun(() -> {
                local.view().liftBundle();
                readiness.ready();
                shown.complete(null);
            });
        } else if (refusal().isPresent()) {
            refused.complete(null);
        } else if (poller.last().failures() >= FAILURES_MAX) {
            unreachable.complete(null);
        }
    }

    /** @throws IllegalStateException if there are no values in time, or the token is refused */
    void awaitReady(Duration atMost) {
        if (!readiness.isReady()) {
            long beginNanos = System.nanoTime();
            await(CompletableFuture.anyOf(shown, refused), atMost);
            Optional<RequestFailure> refusal = refusal();
            if (!readiness.isReady() && refusal.isPresent()) {
                throw new IllegalStateException(
                        "client " + client + " cannot start: " + refusal.get().text());
            }
            readiness.await(atMost, beginNanos, local.view().hasBundle() ? "its bundle" : null);
        }
    }

    /** Waits for an answer before a start from disk, since an application binds pool sizes and addresses only once. */
    void awaitLive(Duration liveMax, Duration atMost) {
        if (!hasUnconfirmedCopy.get()) {
            return;
        }
        await(CompletableFuture.anyOf(shown, refused, unreachable), Collections.min(List.of(liveMax, atMost)));
        if (hasUnconfirmedCopy.getAndSet(false) && !shown.isDone() && !liveMax.isZero()) {
            LOG.warn(
                    "[{}] begins with the copy on its disk, whose last commit is {} old; what is newer reaches listeners and"
                            + " settings later",
                    client,
                    timeSince.apply(local.replica().state().time()).truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /** Ends all waits. */
    void end(RuntimeException cause) {
        readiness.end(cause);
        shown.completeExceptionally(cause);
    }

    private Optional<RequestFailure> refusal() {
        return poller.last().failure().filter(RequestFailure::isRefusal);
    }

    private static void await(CompletableFuture<?> event, Duration atMost) {
        try {
            event.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // the caller checks the state
        }
    }
}
