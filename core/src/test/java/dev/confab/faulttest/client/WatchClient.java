package dev.confab.faulttest.client;

import dev.confab.Confab;
import dev.confab.faulttest.history.HistoryCodec;
import dev.confab.faulttest.history.HistoryOutput;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.history.SubscriptionRecord;
import dev.confab.watch.Listener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** The listeners of a child: one per namespace that closes and resumes, one that is too slow. Confined to the load's thread; they hear on others. */
final class WatchClient {

    private static final int SLOW_QUEUE_MAX = 3;
    private static final long SLOW_NANOS = 40_000_000;

    private final Confab confab;
    private final HistoryOutput output;
    private final LongSupplier ids;
    private final Listener readSettings;
    private final Map<String, Subscriber> subscribers = new HashMap<>();
    private final List<Subscription> others = new ArrayList<>();
    private final ExecutorService slow = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "slow-listener");
        thread.setDaemon(true);
        return thread;
    });

    private boolean isClosed;

    private record Subscriber(long id, Subscription subscription, AtomicLong told) {}

    /** @param readSettings called inside the listeners that close and resume */
    WatchClient(Confab confab, HistoryOutput output, LongSupplier ids, Listener readSettings) {
        this.confab = confab;
        this.output = output;
        this.ids = ids;
        this.readSettings = readSettings;
    }

    /** Begins; {@code told} says how far earlier lives of this node had heard, 0 for not at all. */
    void listen(String prefix, Map<String, Long> told) {
        List<String> namespaces = Workload.namespaces(prefix);
        for (String namespace : namespaces) {
            long from = told.getOrDefault(namespace, 0L);
            subscribers.put(namespace, from == 0 ? fromNow(namespace) : after(namespace, from));
        }
        present(namespaces.get(0));
        fallBehind(namespaces.get(1));
    }

    /** Closes one and resumes where it was. */
    void resume(String namespace) {
        Subscriber subscriber = subscribers.get(namespace);
        subscriber.subscription().close();
        output.say(HistoryCodec.line(HistoryCodec.CLOSED, subscriber.id()));
        subscribers.put(namespace, after(namespace, subscriber.told().get()));
    }

    /** Ends all, and says nothing more: what later rounds do to these namespaces is nobody's business. */
    void close() {
        synchronized (this) {
            isClosed = true;
        }
        subscribers.values().forEach(subscriber -> subscriber.subscription().close());
        others.forEach(Subscription::close);
        slow.shutdownNow();
    }

    private Subscriber fromNow(String namespace) {
        long id = ids.getAsLong();
        AtomicLong told = new AtomicLong();
        long floor = revision();
        Subscription subscription =
                confab.map(namespace).listen(Watch.namespace(), event -> hearAndRead(id, told, event));
        told.accumulateAndGet(floor, Math::max);
        say(id, namespace, SubscriptionRecord.Start.NOW, floor, revision());
        return new Subscriber(id, subscription, told);
    }

    private Subscriber after(String namespace, long from) {
        long id = ids.getAsLong();
        AtomicLong told = new AtomicLong(from);
        say(id, namespace, SubscriptionRecord.Start.AFTER, from, from);
        Subscription subscription =
                confab.map(namespace).listen(Watch.namespace().after(from), event -> hearAndRead(id, told, event));
        return new Subscriber(id, subscription, told);
    }

    private void present(String namespace) {
        long id = ids.getAsLong();
        long floor = revision();
        say(id, namespace, SubscriptionRecord.Start.PRESENT, floor, floor);
        others.add(confab.map(namespace)
                .listen(Watch.namespace().withPresent(), event -> hear(id, new AtomicLong(), event)));
    }

    private void fallBehind(String namespace) {
        long id = ids.getAsLong();
        long floor = revision();
        Watch watch = Watch.namespace().queueMax(SLOW_QUEUE_MAX).on(slow);
        others.add(confab.map(namespace).listen(watch, event -> {
            hear(id, new AtomicLong(), event);
            LockSupport.parkNanos(SLOW_NANOS);
        }));
        say(id, namespace, SubscriptionRecord.Start.NOW, floor, revision());
    }

    private void hearAndRead(long id, AtomicLong told, WatchEvent event) {
        readSettings.onChange(event);
        hear(id, told, event);
    }

    private synchronized void hear(long id, AtomicLong told, WatchEvent event) {
        if (!isClosed) {
            output.say(HistoryCodec.heard(id, event));
        }
        told.accumulateAndGet(event.revision(), Math::max);
    }

    private void say(long id, String namespace, SubscriptionRecord.Start start, long floor, long from) {
        output.say(HistoryCodec.subscribed(
                new SubscriptionRecord(id, new NodeRun("", 0), namespace, start, floor, from, 0)));
    }

    private long revision() {
        return confab.head().revision();
    }
}
