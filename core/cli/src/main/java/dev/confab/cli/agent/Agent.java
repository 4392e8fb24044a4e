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
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Keeps files equal to the values of a namespace. To the node each file is a bean, so one that does not take a value is a rejection, fails
 * {@code --wait} and aborts a rollout. Updates run on one thread, inside listeners, so the node knows when they are over. Thread-safe.
 */
final class Agent implements BeanContainer, AutoCloseable {
    /** After a file was replaced, so that a burst of changes causes few reloads. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A failure may pass, as with a full disk or a program that is starting. The delay doubles, since a reload may disturb. */
    private static final Duration RETRY_MIN = Duration.ofSeconds(2);

    private static final Duration RETRY_MAX = Duration.ofHours(1);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(5);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "confab-agent"));
    private final ReadPath reads;
    private final LayeredMap layers;
    private final LayeredView view;
    private final List<ManagedFile> files;
    private final List<Reload> reloads;
    private long pauseEndNanos = System.nanoTime(); // this and the next are confined to the thread
    private Future<?> retry = CompletableFuture.completedFuture(null);
    private volatile boolean isStarted;
    private volatile boolean isReady;

    Agent(Confab confab, String namespace, List<ManagedFile> files) {
        this.reads = NodeAccess.CONFAB.get().node(confab).reads();
        this.layers = confab.layered(namespace.split("/", -1));
        this.view = reads.views().of(new Layers(List.of(), layers.namespaces()));
        this.files = files;
        this.reloads = Reload.of(files);
        reads.beans().add(this);
    }

    /** Updates the files now and after each change. */
    void follow() {
        Watch watch = Watch.namespace().mode(Delivery.LATEST).on(thread);
        Runnable update = () -> updateOrRetry(false, RETRY_MIN);
        layers.listen(watch.withPresent(), event -> update.run());
        for (String namespace : layers.namespaces()) {
            reads.watches().listen(SystemNamespaces.order(namespace), watch, event -> update.run());
            reads.watches().listen(SystemNamespaces.schema(namespace), watch, event -> update.run());
        }
    }

    /** In place of {@link #follow}. Returns whether all files have the present values. */
    boolean updateOnce() throws InterruptedException {
        return update(false);
    }

    private void updateOrRetry(boolean isRetry, Duration delay) {
        try {
            if (update(isRetry)) {
                retry.cancel(false);
            } else if (isRetry || retry.isDone()) {
                Duration next = delay.compareTo(RETRY_MAX) < 0 ? delay.multipliedBy(2) : delay;
                retry = thread.schedule(() -> updateOrRetry(true, next), delay.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // it closes
        }
    }

    /** Writes all files before any reload, so that a program gets a certificate and its key together. */
    private boolean update(boolean isRetry) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(pauseEndNanos - System.nanoTime());
        LayeredValues values = view.present();
        boolean isNew = false;
        for (ManagedFile file : files) {
            isNew |= file.write(values, isRetry);
        }
        if (isNew || isRetry || !isStarted) {
            for (Reload reload : reloads) {
                reload.runIfDue();
            }
            pauseEndNanos = System.nanoTime() + PAUSE.toNanos();
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(); // a write that this has cut short is no fault of the values
        }
        List<Failure> failures =
                files.stream().flatMap(file -> file.finish(values).stream()).toList();
        reads.settings().beans().replace(this, values, failures);
        isReady = files.stream().allMatch(ManagedFile::isWritten);
        isStarted = true;
        return failures.isEmpty();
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
