package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.TransportException.Kind;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The requests to one address that await their replies, each with its deadline. Ids are never used twice, so a reply that
 * comes too late finds nobody. Confined to the transport thread.
 */
final class PendingRequests {

    private record Open(PendingSend request, ScheduledFuture<?> deadline) {}

    private final Address to;
    private final EventExecutor loop;
    private final int openMax;
    private final Map<Long, Open> open = new HashMap<>();
    private final Function<String, Traffic> traffic;
    private long lastId;
    private long lastIdAtProgress;
    private long progressNanos;

    PendingRequests(Address to, EventExecutor loop, int openMax, Function<String, Traffic> traffic) {
        this.to = to;
        this.loop = loop;
        this.openMax = openMax;
        this.traffic = traffic;
    }

    /** Gives the request its id and starts its deadline, or fails it where too many are open. */
    void open(PendingSend request) {
        open.remove(request.id); // if an Error has cut the first attempt short
        if (open.size() >= openMax) {
            request.fail(
                    Kind.NOT_SENT, "openRequestsMax to " + to + " is " + openMax + ", needed " + (openMax + 1), null);
            return;
        }
        request.id = ++lastId;
        expireAfter(request, Math.max(0, request.deadlineNanos - System.nanoTime()));
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean isUnused() {
        return lastId == 0;
    }

    /** A slow transfer goes on, for which the open requests may be waiting. */
    void onProgress() {
        lastIdAtProgress = lastId;
        progressNanos = System.nanoTime();
    }

    private void expireAfter(PendingSend request, long nanos) {
        open.put(request.id, new Open(request, loop.schedule(() -> expire(request), nanos, TimeUnit.NANOSECONDS)));
    }

    void reply(long id, byte[] payload) {
        complete(id, request -> request.onReply(payload));
    }

    void fail(long id, Kind kind, String message) {
        complete(id, request -> request.fail(kind, to + ": " + message, null));
    }

    void failAll(String reason) {
        List.copyOf(open.keySet()).forEach(id -> complete(id, request -> request.failLost(reason)));
    }

    /** Makes up for the timers that an {@code Error} has cut short. */
    void expireOverdue() {
        for (Open each : List.copyOf(open.values())) {
            if (each.deadline.getDelay(TimeUnit.NANOSECONDS) <= 0) {
                each.deadline.cancel(false);
                expire(each.request);
            }
        }
    }

    private void expire(PendingSend request) {
        long extensionNanos = extensionNanos(request);
        if (extensionNanos > 0) {
            expireAfter(request, extensionNanos);
        } else {
            request.failLate("no answer from " + to + " to " + request.subject + " within its deadline");
            open.remove(request.id);
        }
    }

    private long extensionNanos(PendingSend request) {
        long now = System.nanoTime();
        boolean mayWait = request.id <= lastIdAtProgress
                && traffic.apply(request.subject).waitsForProgress()
                && now - request.deadlineNanos < Transfers.EXTENSION_MAX.toNanos();
        return mayWait ? progressNanos + Transfers.STALL.toNanos() - now : 0;
    }

    /** Removes the request last, so that it still expires if an {@code Error} comes between. */
    private void complete(long id, Consumer<PendingSend> outcome) {
        Open found = open.get(id);
        if (found != null) {
            outcome.accept(found.request);
            found.deadline.cancel(false);
            open.remove(id);
        }
    }
}
