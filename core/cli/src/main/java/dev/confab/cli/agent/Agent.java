package dev.confab.cli.agent;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.BeanRejections.Failure;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.watch.Delivery;
import dev.confab.watch.Listener;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps files equal to the values of a namespace. To the node each file is a bean, so one that does not take a value is a rejection, fails
 * {@code --wait} and aborts a rollout. Updates run on one thread, inside listeners, so the node knows when they are over. Thread-safe.
 */
final class Agent implements BeanContainer, AutoCloseable {
    /** After a file was replaced, so that a burst of changes causes few reloads. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A failure may be temporary, as with a full disk. The delay doubles, since reloads are disruptive. */
    private static final Duration RETRY_MIN = Duration.ofSeconds(2);

    private static final Duration RETRY_MAX = Duration.ofHours(1);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(5);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "confab-agent"));
    private final ReadPath reads;
    private final LayeredMap layers;
    private final LayeredView view;
    private final List<ManagedFile> files;
    private long pauseEndNanos = System.nanoTime(); // this and the next two are confined to the thread
    private long retryMillis;
    private Future<?> retry = CompletableFuture.completedFuture(null);
    private volatile boolean isStarted;
    private volatile boolean isReady;

    Agent(Confab confab, String namespace, List<ManagedFile> files) {
        this.reads = NodeAccess.CONFAB.get().node(confab).reads();
        this.layers = confab.layered(namespace.split("/", -1));
        this.view = reads.views().of(new Layers(List.of(), layers.namespaces()));
        this.files = files;
        reads.beans().add(this);
    }

    /** Updates the files now and after each change. */
    void follow() {
        Watch watch = Watch.namespace().mode(Delivery.LATEST).on(thread);
        Listener listener = event -> updateAndRetry(false);
        layers.listen(watch.withPresent(), listener);
        for (String layer : layers.namespaces()) {
            Stream.of(SystemNamespaces.order(layer), SystemNamespaces.schema(layer), SystemNamespaces.sealRecord(layer))
                    .forEach(records -> reads.watches().listen(records, watch, listener));
        }
    }

    private void updateAndRetry(boolean isRetry) {
        try {
            if (update(isRetry)) {
                retry.cancel(false);
                retryMillis = isRetry ? Math.min(2 * retryMillis, RETRY_MAX.toMillis()) : RETRY_MIN.toMillis();
                if (isAnyRejected()) {
                    retry = thread.schedule(() -> updateAndRetry(true), retryMillis, TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the agent is closing
        }
    }

    /** Gives the files the present values. Returns whether it has tried to install any. */
    boolean update(boolean isRetry) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(pauseEndNanos - System.nanoTime());
        LayeredValues values = view.present();
        boolean hasTried = false;
        for (FileGroup group : FileGroup.of(files)) {
            hasTried |= group.update(values, isRetry || !isStarted);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(); // a write that this has cut short is no fault of the values
        } else if (hasTried) {
            pauseEndNanos = System.nanoTime() + PAUSE.toNanos();
        }
        List<Failure> failures =
                files.stream().flatMap(file -> file.finish(values).stream()).toList();
        reads.settings().beans().replace(this, values, failures);
        isReady = files.stream().allMatch(ManagedFile::isWritten);
        isStarted = true;
        return hasTried;
    }

    boolean isAnyRejected() {
        return files.stream().anyMatch(ManagedFile::isRejected);
    }

    @Override
    public boolean isStarted() {
        return isStarted;
    }

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public Predicate<String> binds(String namespace) {
        LayeredValues values = view.present();
        return key -> layers.namespaces().contains(namespace)
                && !values.isHidden(namespace, key)
                && files.stream().anyMatch(file -> file.reads(key));
    }

    /** Ends a command that runs. Its reload is made up for at the next start. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            var unused = thread.awaitTermination(CLOSE_MAX.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
