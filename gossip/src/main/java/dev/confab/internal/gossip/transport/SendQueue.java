package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.TransportException.Kind;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What waits for one address, bounded. Any thread offers; one task of the transport thread then takes all that has gathered,
 * writes it and flushes once. {@link #offer} is thread-safe, the rest is confined to the transport thread.
 */
final class SendQueue {

    private final Address to;
    private final EventLoop loop;
    private final TransportOptions options;
    private final Budget budget;
    private final Runnable onMore;
    private final Queue<PendingSend> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final Queue<PendingSend> waiting = new ConcurrentLinkedQueue<>(); // an ArrayDeque breaks if it cannot grow

    SendQueue(Address to, EventLoop loop, TransportOptions options, Runnable onMore) {
        this.to = to;
        this.loop = loop;
        this.options = options;
        this.budget = new Budget(options.limits());
        this.onMore = onMore;
    }

    /** Takes the message in, or fails its future where the outbox is full or the transport closed. */
    void offer(PendingSend message) {
        budget.reserve(message.payload.length)
                .ifPresentOrElse(
                        limit -> message.fail(Kind.NOT_SENT, "the queue to " + to + " is full: " + limit, null),
                        () -> enqueue(message));
    }

    private void enqueue(PendingSend message) {
        inbox.add(message);
        if (isWoken.compareAndSet(false, true)) {
            try {
                loop.execute(this::wake);
            } catch (RejectedExecutionException e) {
                failInbox();
            }
        } else if (loop.isTerminated()) {
            failInbox();
        }
    }

    private void wake() {
        isWoken.set(false);
        onMore.run();
    }

    boolean isEmpty() {
        return inbox.isEmpty() && waiting.isEmpty();
    }

    /** Makes up for a lost wake-up, and frees the room of lost messages unless the channel still holds many. */
    void repair(boolean isChannelDrained) {
        if (!isEmpty()) {
            wake();
        } else if (isChannelDrained) {
            budget.reset();
        }
    }

    /** Moves what was offered behind what waits, and starts the deadlines. */
    void gather(PendingRequests pendingRequests) {
        for (PendingSend next = inbox.peek(); next != null; next = inbox.peek()) {
            if (next.isRequest()) {
                pendingRequests.open(next);
            }
            waiting.add(next);
            inbox.poll();
        }
    }

    /**
     * Writes in order as much as the channel takes, then flushes once.
     *
     * @param objection why the other end of this channel must not get a subject; such a message fails unsent
     */
    void writeTo(Channel channel, Function<String, Optional<String>> objection) {
        boolean hasWritten = false;
        while (!waiting.isEmpty() && channel.isWritable()) {
            PendingSend next = waiting.remove();
            objection.apply(next.subject).ifPresent(reason -> next.fail(Kind.NOT_SENT, reason, null));
            if (next.isDone()) {
                budget.release(next.payload.length);
            } else {
                write(next, channel);
                hasWritten = true;
            }
        }
        if (hasWritten) {
            channel.flush();
        }
    }

    private void write(PendingSend message, Channel channel) {
        message.onHandedOver();
        channel.write(message.frame()).addListener(write -> {
            budget.release(message.payload.length);
            if (write.isSuccess()) {
                message.onWritten();
            } else {
                options.reportShortage(write.cause());
                message.fail(Kind.NOT_SENT, notWritten(write.cause()), write.cause());
            }
        });
    }

    private String notWritten(Throwable cause) {
        return "not written to " + to + ": " + FailureText.describe(cause);
    }

    void failAll(Kind kind, String reason, @Nullable Throwable cause) {
        for (PendingSend next = waiting.poll(); next != null; next = waiting.poll()) {
            budget.release(next.payload.length);
            next.fail(kind, reason, cause);
        }
    }

    /** Fails what was offered after the transport thread ended. Thread-safe. */
    void failInbox() {
        for (PendingSend next = inbox.poll(); next != null; next = inbox.poll()) {
            budget.release(next.payload.length);
            next.fail(Kind.NOT_SENT, "the transport is closed", null);
        }
    }
}
