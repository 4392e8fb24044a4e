package dev.confab.internal.gossip.transport;

import dev.confab.internal.supervision.SupervisedPool;
import dev.confab.internal.supervision.Supervisor;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Computes the steps of TLS handshakes on one thread of their own, so that open connections do not wait for them.
 *
 * <p>Within a {@link Priority} it finishes the handshakes that have begun, and then takes the newest, which has the most time left. In
 * order of arrival, each would time out just before its end if more arrive than can be computed. The steps of a closed connection are
 * dropped; Netty releases its buffers without them. If an {@code Error} loses a step, the connection's deadline closes it. Thread-safe.
 */
public final class HandshakeQueue {

    /** How many steps may wait. Beyond it, the connection whose turn would come last is closed. */
    static final int WAITING_MAX = 2_048;

    /** Highest first. */
    enum Priority {
        /** This node dials another voter. */
        TO_VOTER,
        /** The connection comes from a voter's IP address, which followers may share. */
        FROM_VOTER_HOST,
        ORDINARY
    }

    private record Step(Channel channel, Runnable task, Priority priority, boolean isFirst, long number) {}

    private static final Comparator<Step> TURN = Comparator.comparing(Step::priority)
            .thenComparing(Step::isFirst)
            .thenComparingLong(step -> step.isFirst() ? -step.number() : step.number());

    private final Supervisor supervisor;
    private final SupervisedPool thread;
    private final Runnable runNext = this::runNext;
    private final Runnable repair = this::schedule;
    private final NavigableSet<Step> waiting = new TreeSet<>(TURN);
    private long steps;
    private long waitingSinceNanos;
    private boolean isScheduled;

    /** The name is for messages, as in "the handshake thread". */
    public HandshakeQueue(Supervisor supervisor, String name, ThreadFactory threads) {
        this.supervisor = supervisor;
        this.thread = new SupervisedPool(supervisor, name, 1, threads);
    }

    /** Starts the thread. It stays, so that a process which can start no more threads still connects. */
    public void start() {
        supervisor.addRepair(repair);
        schedule();
    }

    /** Returns the TLS handler for that channel, whose handshake waits in this queue. */
    public SslHandler handler(Channel channel, SSLEngine engine) {
        return handler(channel, engine, () -> Priority.ORDINARY);
    }

    /** The priority is asked for each step, on the channel's thread. */
    SslHandler handler(Channel channel, SSLEngine engine, Supplier<Priority> priority) {
        return new QueuedSslHandler(engine, executor(channel, priority));
    }

    /** Returns what takes the steps of that channel. Call both on the channel's thread. */
    Executor executor(Channel channel, Supplier<Priority> priority) {
        var unused = channel.closeFuture().addListener(closed -> remove(channel));
        return new Executor() {
            private boolean isFirst = true;

            @Override
            public void execute(Runnable task) {
                Step surplus = add(channel, task, priority.get(), isFirst);
                isFirst = false;
                if (surplus != null) {
                    turnAway(surplus.channel());
                }
            }
        };
    }

    /** For how long steps have been waiting without a break; 0 if none waits. */
    synchronized long backlogNanos() {
        return waiting.isEmpty() ? 0 : System.nanoTime() - waitingSinceNanos;
    }

    /** Ends the thread after its present step. The caller closes the connections. */
    public synchronized void close() {
        waiting.clear();
        supervisor.removeRepair(repair);
        thread.end();
    }

    /** Returns the step for which there is no room, if any. */
    private synchronized @Nullable Step add(Channel channel, Runnable task, Priority priority, boolean isFirst) {
        if (waiting.isEmpty()) {
            waitingSinceNanos = System.nanoTime();
        }
        waiting.add(new Step(channel, task, priority, isFirst, steps++));
        if (!isScheduled) {
            schedule();
        }
        return waiting.size() > WAITING_MAX ? waiting.pollLast() : null;
    }

    private synchronized void remove(Channel channel) {
        waiting.removeIf(step -> step.channel().equals(channel));
    }

    private static void turnAway(Channel channel) {
        channel.pipeline()
                .fireExceptionCaught(new RejectedExecutionException(
                        WAITING_MAX + " TLS handshakes are waiting already; give this node more processor time"));
        var unused = channel.close();
    }

    private synchronized void schedule() {
        thread.execute(runNext);
        isScheduled = true;
    }

    private void runNext() {
        Step step = takeNext();
        if (step != null && step.channel().isOpen()) {
            step.task().run();
        }
    }

    private synchronized @Nullable Step takeNext() {
        isScheduled = false;
        if (waiting.size() > 1) {
            schedule();
        }
        return waiting.pollFirst();
    }
}
