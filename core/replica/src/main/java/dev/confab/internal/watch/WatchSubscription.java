package dev.confab.internal.watch;

import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.seal.WithheldException;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.text.Log;
import dev.confab.internal.watch.ListenerRejections.RejectedKeys;
import dev.confab.model.VersionedValue;
import dev.confab.watch.KeyChange;
import dev.confab.watch.Listener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Told;
import dev.confab.watch.WatchEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings a mailbox to a listener: at most one task of it is on an executor at a time, so calls never overlap. An event waits until
 * the settings show its revision, and holds no thread meanwhile. Thread-safe; user code runs with no lock held.
 */
final class WatchSubscription implements Subscription {

    /** How many events a task brings before it lets the others on its executor have their turn. */
    static final int BATCH_MAX = 64;

    /** After this time a task begins no further call, so a slow listener delays the others on its executor by one call only. */
    static final Duration TIME_SLICE = Duration.ofMillis(5);

    private static final Log log = Log.of(WatchSubscription.class);
    private static final int LOGGED_KEYS_MAX = 10;
    private static final Supplier<Optional<WatchEvent>> NOTHING = Optional::empty;

    private final Object subject;
    private final String namespace;
    private final WatchRequest request;
    private final Listener listener;
    private final CoalescingTask task;
    private final WatchHub hub;
    private final RejectedKeys rejectedKeys;
    private @Nullable Mailbox mailbox; // null once closed: a handle that is kept keeps no values alive
    private volatile @Nullable Told told;
    private volatile long toldRevision = -1; // of the last event; -1 before the first, and after a restore
    private final List<Waiter> waiters = new ArrayList<>();
    private volatile @Nullable Supplier<Optional<WatchEvent>> taken; // stays until the listener has returned
    private @Nullable CompletableFuture<Void> shown; // what the taken event waits for; confined to the turns

    /** Somebody who waits until the listener was told of all up to that revision. */
    private record Waiter(long revision, CompletableFuture<Void> done) {}

    WatchSubscription(WatchHub hub, Object subject, WatchRequest request, Listener listener, Mailbox mailbox) {
        this.task = new CoalescingTask(hub.executor(), request.executor(), this::work, this::rejected);
        this.hub = hub;
        this.subject = subject;
        this.namespace = subject.toString();
        this.request = request;
        this.listener = listener;
        this.mailbox = mailbox;
        this.rejectedKeys =
                hub.rejections().open(namespace, namespaces(), subject instanceof LayeredView view ? view : null);
    }

    /** The name of the namespace, or the layered view, whose changes it hears of. */
    Object subject() {
        return subject;
    }

    /** The namespace, or those of the layers. */
    List<String> namespaces() {
        return subject instanceof LayeredView view ? view.layers().namespaces() : List.of(namespace);
    }

    Selection selection() {
        return request.selection();
    }

    /** The uniform form of its key, if it listens to one key of layers, and so to all its spellings. */
    Optional<String> uniformKey() {
        return subject instanceof LayeredView && selection() instanceof Selection.Key one
                ? Optional.of(KeyGroups.uniform(one.key()))
                : Optional.empty();
    }

    /** Whether the listener was told of all up to that revision, candidates included, and has returned. */
    synchronized boolean wasTold(long revision) {
        return isIdle() || (toldRevision > revision && !isRewound());
    }

    private boolean isRewound() {
        return mailbox != null && mailbox.isRewound();
    }

    private boolean isIdle() {
        return taken == null && (mailbox == null || (mailbox.isEmpty() && !mailbox.isHeldBack()));
    }

    /** Whether it is open, and waits for the node to reach the position at which it resumed. */
    synchronized boolean isAhead() {
        return mailbox != null && mailbox.isAhead();
    }

    /** What the listener was told last; absent where it was told nothing yet. */
    Optional<Told> told() {
        return Optional.ofNullable(told);
    }

    /** A future that completes when the listener was told of all up to that revision and has returned, or is closed. */
    synchronized CompletableFuture<Void> toldUpTo(long revision) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        waiters.add(new Waiter(revision, done));
        if (isIdle()) {
            release(Long.MAX_VALUE);
        }
        return done;
    }

    private void release(long upTo) {
        if (waiters.isEmpty()) {
            return;
        }
        List<Waiter> due =
                waiters.stream().filter(waiter -> waiter.revision() <= upTo).toList();
        due.forEach(waiter -> waiter.done().complete(null));
        waiters.removeAll(due);
    }

    /** Posts to the mailbox, unless that is closed. */
    synchronized void post(Consumer<Mailbox> posting) {
        if (mailbox != null) {
            boolean wasHeldBack = mailbox.isHeldBack();
            posting.accept(mailbox);
            if (wasHeldBack && isIdle()) {
                release(Long.MAX_VALUE);
            }
        }
        dispatch();
    }

    /** Has what waits brought to the listener. */
    synchronized void dispatch() {
        if (mailbox != null && !mailbox.isEmpty()) {
            task.ask();
        }
    }

    @Override
    public void close() {
        PlatformThreads.run(this::end);
    }

    private void end() {
        rejectedKeys.close();
        synchronized (this) {
            mailbox = null;
            release(Long.MAX_VALUE);
        }
        task.close();
        hub.remove(this);
    }

    private void rejected(Throwable cause) {
        log.warn(
                "[{}] the executor of {} takes no task: {}; retrying until it ends",
                hub.node(),
                this,
                cause.toString());
    }

    private void work() {
        long endNanos = hub.nanoTime().getAsLong() + TIME_SLICE.toNanos();
        for (int i = 0; i < BATCH_MAX; i++) {
            Supplier<Optional<WatchEvent>> next = takeOrRest();
            if (next == null) {
                return;
            }
            try {
                Optional<WatchEvent> event = next.get();
                if (event.isPresent() && !isShown(event.get())) {
                    taken = () -> event;
                    return;
                }
                event.filter(any -> !isClosed()).ifPresent(this::tell);
            } catch (RuntimeException e) {
                log.error(
                        "[{}] an event for {} is lost; please report this", hub.node(), this, WithheldException.of(e));
            }
            shown = null;
            taken = null;
            if (hub.nanoTime().getAsLong() - endNanos >= 0) {
                break;
            }
        }
        yieldThread();
    }

    /** If nothing is left, the waiters need not queue behind other listeners. */
    private synchronized void yieldThread() {
        if (isIdle()) {
            release(Long.MAX_VALUE);
        } else {
            task.ask();
        }
    }

    /** If not, another turn follows when it is. */
    private boolean isShown(WatchEvent event) {
        CompletableFuture<Void> awaited = shown;
        if (awaited == null) {
            awaited = hub.whenShown(event.revision());
            if (!awaited.isDone()) {
                var unused = awaited.whenComplete((done, failure) -> task.ask());
            }
            shown = awaited;
        }
        return awaited.isDone();
    }

    private synchronized @Nullable Supplier<Optional<WatchEvent>> takeOrRest() {
        if (taken != null) {
            return taken; // its listener has not heard of it, so no waiter is due
        }
        if (isRewound()) {
            toldRevision = -1;
        }
        Supplier<Optional<WatchEvent>> next = mailbox == null ? null : mailbox.take();
        taken = next;
        // Candidates may follow at the revision that was told last.
        boolean isSame = mailbox != null && mailbox.heard().view().revision() == toldRevision;
        release(next == null ? Long.MAX_VALUE : toldRevision - (isSame ? 1 : 0));
        return next;
    }

    private void tell(WatchEvent event) {
        long start = hub.nanoTime().getAsLong();
        try {
            listener.onChange(event);
            accept(event);
        } catch (Throwable e) { // whatever it throws, it stays subscribed and its thread lives on
            Retry.rethrowShortage(e);
            hub.listenerCalls().failed();
            hub.onListenerFailed(this, event, e);
            reject(event, e);
            log.error(
                    "[{}] {} failed at revision={} keys={}; it stays subscribed",
                    hub.node(),
                    this,
                    event.revision(),
                    firstKeys(event),
                    hub.isAnySealed(namespaces()) ? WithheldException.of(e) : e);
        }
        taken = NOTHING; // what follows may run out of memory
        toldRevision = event.revision();
        long tookNanos = hub.nanoTime().getAsLong() - start;
        told = new Told(request.toString(), event.revision(), Duration.ofNanos(tookNanos));
        hub.listenerCalls().returned(tookNanos);
    }

    private void accept(WatchEvent event) {
        if (event.isComplete()) { // it is also a call for the keys that it leaves out
            rejectedKeys.clear();
        } else if (!rejectedKeys.isEmpty()) {
            rejectedKeys.returned(event.keys());
        }
    }

    private void reject(WatchEvent event, Throwable cause) {
        if (listener instanceof SelfReportingListener) {
            return;
        }
        Namespace present = hub.present(subject).valuesFor(selection());
        Map<String, VersionedValue> written = new HashMap<>();
        for (KeyChange change : event.changes()) {
            // An event does not say which commit wrote a value. If the key has changed again, another call follows.
            VersionedValue now = present.lookup(change.key());
            long revision = now != null && now.version() == change.version() ? now.revision() : event.revision();
            change.newValue()
                    .ifPresent(
                            value -> written.put(change.key(), new VersionedValue(value, change.version(), revision)));
        }
        rejectedKeys.threw(event.keys(), written::get, cause);
    }

    private synchronized boolean isClosed() {
        return mailbox == null;
    }

    /** What it listens to. */
    @Override
    public String toString() {
        return "a listener of " + namespace + " (" + request + ")";
    }

    private static List<String> firstKeys(WatchEvent event) {
        return event.changes().stream()
                .limit(LOGGED_KEYS_MAX)
                .map(KeyChange::key)
                .toList();
    }
}
