package dev.confab.internal.spring.source;

import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.node.Instance;
import dev.confab.internal.replica.Hider;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.BeanRejections.Failure;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.watch.SelfReportingListener;
import dev.confab.watch.Delivery;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/** What a node knows of the beans of one Spring Boot application. Thread-safe. */
public final class ApplicationBeans implements BeanContainer {

    /** An update that takes longer counts as rejected, and the node goes on without it. */
    static final Duration UPDATE_MAX = Duration.ofSeconds(8);

    /** The end of an update begins those of the beans that compute values from it. Later writes must not prolong a wait for ever. */
    private static final int UPDATE_ROUNDS = 8;

    private final Instance node;
    private final boolean isExact;
    private final LayeredView view;
    private final Subscription registration;
    private final Map<Object, CompletableFuture<Void>> updates = new ConcurrentHashMap<>();
    private final Map<Object, Context> contexts = new ConcurrentHashMap<>();
    private final Set<Object> rejecting = new HashSet<>(); // guarded by this, as the next
    private boolean isClosed;
    private volatile boolean isStarted;
    private volatile boolean isAcceptingTraffic;

    /** One application context after a change. Immutable. */
    public record Context(List<PropertyReader> readers, PropertySnapshot properties, List<PendingRestart> restarts) {

        public HiddenProperties hidden() {
            return new HiddenProperties(readers, properties);
        }

        Predicate<String> binds() {
            HiddenProperties hidden = hidden();
            return PropertyReader.reaches(readers.stream(), properties)
                    .and(key -> hidden.hiderOf(key).isEmpty());
        }
    }

    public ApplicationBeans(Instance node, List<String> namespaces, boolean isExact) {
        this.node = node;
        this.isExact = isExact;
        this.view = node.reads().views().of(new Layers(List.of(), namespaces));
        this.registration = node.reads().beans().add(this);
    }

    @Override
    public boolean isStarted() {
        return isStarted;
    }

    @Override
    public boolean isAcceptingTraffic() {
        return isAcceptingTraffic;
    }

    @Override
    public boolean isUpdating() {
        return !updates.isEmpty();
    }

    @Override
    public CompletableFuture<Void> updated() {
        CompletableFuture<Void> over = CompletableFuture.completedFuture(null);
        for (int round = 0; round < UPDATE_ROUNDS; round++) {
            over = over.thenCompose(
                    done -> CompletableFuture.allOf(updates.values().toArray(CompletableFuture<?>[]::new)));
        }
        return over;
    }

    @Override
    public Predicate<String> binds(String namespace) {
        LayeredValues values = values();
        if (!values.namespaces().contains(namespace)) {
            return key -> false;
        }
        return contexts.values().stream()
                .map(Context::binds)
                .reduce(key -> false, Predicate::or)
                .and(key -> !values.isHidden(namespace, key));
    }

    @Override
    public Map<String, Hider> hiders(String namespace, Collection<String> keys) {
        Map<String, Hider> hiders = new HashMap<>();
        if (view.layers().namespaces().contains(namespace)) {
            contexts.values().forEach(context -> hiders.putAll(context.hidden().among(keys)));
        }
        return hiders;
    }

    @Override
    public boolean runsExpressions() {
        return !isExact;
    }

    @Override
    public List<PendingRestart> pendingRestarts() {
        return contexts.values().stream()
                .flatMap(context -> context.restarts().stream())
                .toList();
    }

    /** The present values of the application's layers. */
    public LayeredValues values() {
        return view.present();
    }

    /** Returns a future that completes when the node's settings and flags show all that can be read now. */
    public CompletableFuture<Void> whenSettingsShown() {
        return node.reads().settings().barrier().whenShown();
    }

    /** Calls the action, as a listener of the node, when the order of a layer has changed. */
    List<Subscription> listenToOrders(Runnable action) {
        Watch watch = Watch.namespace().mode(Delivery.LATEST);
        SelfReportingListener listener = event -> action.run();
        return view.layers().namespaces().stream()
                .map(name -> node.reads().watches().listen(SystemNamespaces.order(name), watch, listener))
                .toList();
    }

    SerialExecutor.Timer later(Duration delay, Runnable task) {
        return node.later(delay, task);
    }

    Executor retrying(Executor executor) {
        return node.reads().retrying(executor);
    }

    public void setStarted(boolean now) {
        isStarted = now;
    }

    public void setAcceptingTraffic(boolean now) {
        isAcceptingTraffic = now;
    }

    public void put(Object context, Context state) {
        contexts.put(context, state);
    }

    public void remove(Object context) {
        contexts.remove(context);
    }

    /** See {@link PropertyChanges#onUpdate}. What depends on the future has run before the update counts as over. */
    @SuppressWarnings("FutureReturnValueIgnored")
    void onUpdate(CompletableFuture<Void> done) {
        Object update = new Object();
        SerialExecutor.Timer timer = node.later(UPDATE_MAX, () -> {
            done.completeExceptionally(new TimeoutException());
            end(update);
        });
        updates.put(update, new CompletableFuture<>());
        done.thenRun(() -> {
            end(update);
            timer.cancel();
        });
    }

    private void end(Object update) {
        CompletableFuture<Void> over = updates.remove(update);
        if (over != null) {
            over.complete(null);
        }
    }

    /** @param values those that the owner was given */
    synchronized void onFailures(Object owner, LayeredValues values, List<Failure> failures) {
        if (!failures.isEmpty() && !isClosed) {
            rejecting.add(owner);
            node.reads().settings().beans().replace(owner, values, failures);
        } else if (rejecting.remove(owner)) {
            node.reads().settings().beans().replace(owner, values, List.of());
        }
    }

    /** Reports a fault to the rollouts that give this application a candidate for one of these keys. */
    public void failRollouts(Collection<String> keys, String fault) {
        node.reads().settings().beans().failRollouts(values(), keys, fault);
    }

    /** The node forgets this application. */
    public synchronized void close() {
        isClosed = true;
        List.copyOf(rejecting).forEach(owner -> onFailures(owner, values(), List.of()));
        registration.close();
    }
}
