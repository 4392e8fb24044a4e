package dev.confab.internal.watch;

import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.text.Log;
import dev.confab.watch.Subscription;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedList;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Those who want to hear of something that happens on a node, each with a mailbox of bounded size. Thread-safe; listeners run on
 * the executor, one call at a time each, and one that throws stays.
 */
public final class ListenerRegistry<E> {

    /** How many events wait for a slow listener; of more than that the oldest are dropped, and the log says so. */
    public static final int EVENTS_MAX = 1_000;

    /** How many listeners there may be. */
    public static final int LISTENERS_MAX = 1_000;

    private static final Log log = Log.of(ListenerRegistry.class);

    private final String node;
    private final String subject;
    private final Executor executor;
    private final Collection<Mailbox> mailboxes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    /**
     * @param node for the log
     * @param subject what the events are about, for the log
     */
    public ListenerRegistry(String node, String subject, Executor executor) {
        this.node = node;
        this.subject = subject;
        this.executor = executor;
    }

    /** @throws IllegalStateException where there are too many */
    public Subscription add(Consumer<? super E> listener) {
        if (count.incrementAndGet() > LISTENERS_MAX) {
            count.decrementAndGet();
            throw new IllegalStateException("node " + node + " has its " + LISTENERS_MAX + " listeners to " + subject
                    + " and takes no more; close those that are not needed");
        }
        Mailbox mailbox = new Mailbox(listener);
        mailboxes.add(mailbox);
        return mailbox;
    }

    /** Returns at once. */
    public void tell(E event) {
        mailboxes.forEach(mailbox -> mailbox.put(event));
    }

    @SuppressWarnings("JdkObsolete") // an array deque that fails to grow is corrupt
    private final class Mailbox implements Subscription {

        private final Consumer<? super E> listener;
        private final Deque<E> waiting = new LinkedList<>();
        private final CoalescingTask task = new CoalescingTask(executor, null, this::deliver, this::failed);
        private @Nullable E taken; // stays until the listener has returned; confined to the task
        private boolean isBehind;
        private volatile boolean isClosed;

        private Mailbox(Consumer<? super E> listener) {
            this.listener = listener;
        }

        @Override
        public void close() {
            if (mailboxes.remove(this)) {
                isClosed = true;
                count.decrementAndGet();
            }
        }

        private synchronized void put(E event) {
            if (waiting.size() == EVENTS_MAX) {
                E dropped = waiting.removeFirst();
                sayOnceThatItMisses(dropped);
            }
            waiting.addLast(event);
            task.ask();
        }

        private void sayOnceThatItMisses(E dropped) {
            if (!isBehind) {
                isBehind = true;
                log.warn(
                        "[{}] a listener to {} is too slow and misses {} and what follows, until it has caught up; let it"
                                + " return sooner, and ask for the present state",
                        node,
                        subject,
                        dropped);
            }
        }

        private void deliver() {
            for (E next = next(); next != null; next = next()) {
                try {
                    listener.accept(next);
                } catch (Throwable e) {
                    Retry.rethrowShortage(e);
                    failed(e);
                }
                taken = null;
            }
        }

        private void failed(Throwable cause) {
            log.error("[{}] a listener to {} failed at {}", node, subject, taken, cause);
        }

        private synchronized @Nullable E next() {
            taken = taken == null ? waiting.pollFirst() : taken;
            isBehind &= taken != null;
            return isClosed ? null : taken;
        }
    }
}
