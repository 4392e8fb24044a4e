package dev.confab.internal.spring.update;

import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.spring.source.PropertyChanges;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.text.Log;
import dev.confab.spring.PropertiesChangedEvent;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/** Publishes the {@link PropertiesChangedEvent}s of one context, one at a time, on a thread of their own. Thread-safe. */
final class ChangeEvents {

    private static final Log LOG = SpringLog.of(ChangeEvents.class);

    private final ConfigurableApplicationContext context;
    private final Executor direct;
    private final CoalescingTask task;
    private final Set<String> due = new HashSet<>(); // guarded by this
    private final Set<String> taken = new HashSet<>(); // until they are published; confined to the task
    private volatile boolean isClosed;

    ChangeEvents(ConfigurableApplicationContext context, PropertyChanges changes) {
        this.context = context;
        this.direct = changes.retrying(Runnable::run);
        this.task = new CoalescingTask(changes.retrying(this::startThread), null, this::publish, ChangeEvents::log);
    }

    void publishAfter(CompletableFuture<?> updated, Set<String> keys) {
        CoalescingTask adding = new CoalescingTask(direct, null, () -> add(keys), ChangeEvents::log);
        var unused = updated.whenComplete((done, failure) -> adding.runHere());
    }

    private synchronized void add(Set<String> keys) {
        due.addAll(keys);
        task.ask();
    }

    void close() {
        isClosed = true;
    }

    /** The context's own multicaster would stop at a listener that throws, and repeat the event in the parent, which has its own. */
    private void publish() {
        Set<String> keys = takeDue();
        if (keys.isEmpty() || isClosed) {
            return;
        }
        SimpleApplicationEventMulticaster listeners = new SimpleApplicationEventMulticaster(context.getBeanFactory());
        listeners.setErrorHandler(ChangeEvents::log);
        if (context instanceof AbstractApplicationContext usual) {
            usual.getApplicationListeners().forEach(listeners::addApplicationListener);
        }
        for (String name : context.getBeanNamesForType(ApplicationListener.class, true, false)) {
            listeners.addApplicationListenerBean(name);
        }
        listeners.multicastEvent(new PropertiesChangedEvent(context, keys));
        taken.clear();
    }

    private synchronized Set<String> takeDue() {
        taken.addAll(due);
        due.clear();
        return Set.copyOf(taken);
    }

    private void startThread(Runnable step) {
        Thread thread = new Thread(step, "confab-events");
        thread.setDaemon(true);
        thread.setContextClassLoader(context.getClassLoader());
        thread.start();
    }

    private static void log(Throwable failure) {
        Retry.rethrowShortage(failure);
        LOG.warn("a listener of PropertiesChangedEvent failed", failure);
    }
}
