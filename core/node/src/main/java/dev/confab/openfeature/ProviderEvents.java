package dev.confab.openfeature;

import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.node.Instance;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.settings.FlagChanges;
import dev.confab.internal.settings.FlagLookup;
import dev.confab.internal.state.Commit;
import dev.confab.internal.text.Log;
import dev.confab.runtime.Connection;
import dev.confab.watch.Subscription;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.ProviderEvent;
import dev.openfeature.sdk.ProviderEventDetails;
import dev.openfeature.sdk.ProviderState;
import dev.openfeature.sdk.exceptions.ProviderNotReadyError;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Emits the events of a provider, from its initialization to its shutdown. The node loop only asks for a run; that compares and emits on a
 * thread for listeners. Thread-safe.
 */
final class ProviderEvents implements LayeredViews.Observer {

    private static final Log log = Log.of(ProviderEvents.class);

    private final EventProvider provider;
    private final Instance instance;
    private final LayeredView view;
    private final FlagLookup lookup;
    private final FlagChanges changes;
    private final CoalescingTask task;
    private final Subscription connection;
    private final CountDownLatch firstValues = new CountDownLatch(1);

    /** The SDK sets READY after the initialization, whatever was emitted before. Only an evaluation shows that it has done so. */
    private final AtomicBoolean isStaleAtStart = new AtomicBoolean();

    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.INITIALIZING);
    private volatile ProviderState reported = ProviderState.NOT_READY;

    private enum Phase {
        INITIALIZING,
        RUNNING,
        CLOSED
    }

    ProviderEvents(EventProvider provider, Instance instance, LayeredView view, FlagLookup lookup) {
        this.provider = provider;
        this.instance = instance;
        this.view = view;
        this.lookup = lookup;
        this.changes = new FlagChanges(instance.reads().settings(), view);
        this.task = new CoalescingTask(instance.threads().listeners(), null, this::run, this::logFailure);
        this.connection = instance.health().listenToConnection(event -> task.ask());
    }

    private static ProviderState stateOf(Instance instance) {
        if (!instance.reads().hasValues()) {
            return ProviderState.NOT_READY;
        }
        return instance.health().connection() == Connection.READY ? ProviderState.READY : ProviderState.STALE;
    }

    void observe() {
        view.follow();
        instance.reads().views().observe(this);
        instance.reads().onOwnConfigurationShown(task::ask);
    }

    /**
     * Blocks until there are values; what a new node replays does not count. Events are emitted from then on.
     *
     * @throws ProviderNotReadyError if there are none in time; READY is then emitted when they come
     */
    void start(Duration atMost) throws InterruptedException {
        try {
            if (!instance.reads().hasValues() && !firstValues.await(atMost.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ProviderNotReadyError("Confab has no values after " + atMost + ": " + instance.waitsFor());
            }
            reported = ProviderState.READY;
            isStaleAtStart.set(stateOf(instance) == ProviderState.STALE);
        } finally {
            phase.compareAndSet(Phase.INITIALIZING, Phase.RUNNING);
            task.ask();
        }
    }

    void onEvaluation() {
        if (isStaleAtStart.get() && isStaleAtStart.getAndSet(false)) {
            task.ask();
        }
    }

    void close() {
        phase.set(Phase.CLOSED);
        connection.close();
        instance.reads().views().remove(this);
        view.unfollow();
        task.close();
        firstValues.countDown();
    }

    @Override
    public void onApplied(LayeredView changed, Commit commit, LayeredView.Step step) {
        if (!step.touched().isEmpty()) {
            onStep(changed);
        }
    }

    @Override
    public void onJumped(LayeredView changed, LayeredView.Step step) {
        onStep(changed);
    }

    @Override
    public void onCandidates(LayeredView changed, LayeredView.Step step) {
        onStep(changed);
    }

    private void onStep(LayeredView changed) {
        if (changed == view) {
            task.ask();
        }
    }

    private void run() {
        ProviderState state = stateOf(instance);
        if (state != ProviderState.NOT_READY) {
            firstValues.countDown();
        }
        if (phase.get() == Phase.RUNNING) {
            report(state);
            List<String> names = changes.take();
            // After take(), because a setting that is closed during its update stays until it is garbage collected.
            lookup.closeRemoved();
            if (!names.isEmpty()) {
                emit(
                        ProviderEvent.PROVIDER_CONFIGURATION_CHANGED,
                        ProviderEventDetails.builder().flagsChanged(names).build());
            }
        }
    }

    private void report(ProviderState state) {
        if (state == ProviderState.READY) {
            isStaleAtStart.set(false);
        }
        if (state == reported || state == ProviderState.NOT_READY || isStaleAtStart.get()) {
            return;
        }
        reported = state;
        emit(
                state == ProviderState.READY ? ProviderEvent.PROVIDER_READY : ProviderEvent.PROVIDER_STALE,
                ProviderEventDetails.builder()
                        .message("Confab's connection is " + instance.health().connection())
                        .build());
    }

    /** Waits until the SDK has taken the event, though not for its handlers: else READY could overtake STALE. */
    private void emit(ProviderEvent event, ProviderEventDetails details) {
        provider.emit(event, details).await();
    }

    private void logFailure(Throwable cause) {
        if (instance.health().connection() != Connection.CLOSED) {
            log.error("[{}] an event for OpenFeature could not be emitted", instance.name(), cause);
        }
    }
}
