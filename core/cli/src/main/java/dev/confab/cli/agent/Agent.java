package dev.confab.cli.agent;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.cli.ofrep.OfrepOptions;
import dev.confab.cli.ofrep.OfrepServer;
import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.replica.Hider;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.watch.SelfReportingListener;
import dev.confab.watch.Delivery;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps files equal to the values of a namespace. To the node each file is a bean, so one that does not take a value is a rejection, fails
 * {@code --wait} and aborts a rollout. It may also serve flags. Updates run on one thread, inside listeners, so the node knows when they
 * are over. Thread-safe.
 */
final class Agent implements BeanContainer, AutoCloseable {
    /** After a file was replaced, so that a burst of changes causes few reloads. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** How often the files are compared with the disk. A watch would miss changes on network volumes, and end with its directory. */
    private static final Duration COMPARE_INTERVAL = Duration.ofSeconds(15);

    private static final Duration CLOSE_MAX = Duration.ofSeconds(5);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "confab-agent"));
    private final Instance instance;
    private final ReadPath reads;
    private final LayeredMap layers;
    private final LayeredView view;
    private final List<ManagedFile> files;
    private final List<FileGroup> groups;
    private final Duration splay;
    private final RandomGenerator random;
    private long pauseEndNanos = System.nanoTime(); // this and the next two are confined to the thread
    private @Nullable LayeredValues rendered;
    private Future<?> timer = CompletableFuture.completedFuture(null);
    private volatile @Nullable OfrepServer ofrep;
    private volatile List<PendingRestart> restarts = List.of();
    private volatile boolean isStarted;
    private volatile boolean isReady;

    /** @throws IllegalArgumentException if a file has chosen a layer that the agent does not have */
    Agent(Confab confab, AgentSettings settings, RandomGenerator random) {
        this.instance = NodeAccess.CONFAB.get().instance(confab);
        this.reads = instance.reads();
        this.layers = settings.layers().open(confab);
        this.view = reads.views().of(new Layers(List.of(), layers.namespaces()));
        this.files = settings.files();
        this.groups = FileGroup.of(files, settings.checkDirectories(), System::nanoTime);
        this.splay = settings.splay();
        this.random = random;
        files.forEach(file -> file.requireLayersAmong(layers.namespaces()));
        settings.checkDirectories().deleteLeftovers();
        reads.beans().add(this);
        if (settings.ofrep().isEmpty()
                && files.stream().allMatch(file -> file.check().isPresent())) {
            // A failed --check aborts a rollout as a rejection. This only tells the rollout that there is a check.
            var unused = confab.check("files", () -> true);
        }
    }

    /** Opens the port for flags. Call it once there are values, and before {@link #follow}. */
    void serve(OfrepOptions options) {
        ofrep = new OfrepServer(instance, view, options);
    }

    /** Updates the files now and after each change. */
    void follow() {
        Watch watch = Watch.namespace().mode(Delivery.LATEST).on(thread);
        SelfReportingListener listener = event -> {
            if (view.present()
                    != rendered) { // one commit reaches several listeners, and a second update would wait out the pause
                updateAndSetTimer();
            }
        };
        layers.listen(watch.withPresent(), listener);
        for (String layer : layers.namespaces()) {
            // Also the layer itself: a file that leaves out a higher layer takes what that one hides.
            Stream.of(
                            layer,
                            SystemNamespaces.order(layer),
                            SystemNamespaces.schema(layer),
                            SystemNamespaces.sealRecord(layer))
                    .forEach(records -> reads.watches().listen(records, watch, listener));
        }
    }

    /**
     * An update reads values that may be newer than its event. If those are taken back before it ends, as by an abort, the listener gets no
     * further event. So the timer looks for new values too.
     */
    private void updateAndSetTimer() {
        try {
            update();
            Duration longest = view.present() == rendered ? COMPARE_INTERVAL : PAUSE;
            long delayNanos =
                    groups.stream().mapToLong(FileGroup::nanosUntilDue).reduce(longest.toNanos(), Math::min);
            timer.cancel(false);
            timer = thread.schedule(this::updateAndSetTimer, delayNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the agent is closing
        } catch (RejectedExecutionException e) {
            if (!thread.isShutdown()) {
                throw e;
            }
        }
    }

    /** Gives the files the present values. */
    void update() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(pauseEndNanos - System.nanoTime());
        if (render() && isStarted && !splay.isZero()) {
            TimeUnit.NANOSECONDS.sleep(random.nextLong(splay.toNanos()));
            render(); // the change may have been taken back meanwhile
        }
        install();
    }

    /** Renders the files and binds new flags. Returns whether the content of any file has changed. */
    private boolean render() {
        LayeredValues values = view.present();
        if (values == rendered) {
            return false;
        }
        rendered = values;
        Optional.ofNullable(ofrep).ifPresent(OfrepServer::update);
        boolean hasChanged = false;
        for (FileGroup group : groups) {
            hasChanged |= group.render(values);
        }
        return hasChanged;
    }

    private void install() throws InterruptedException {
        for (FileGroup group : groups) {
            if (group.update()) {
                pauseEndNanos = System.nanoTime() + PAUSE.toNanos();
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(); // a write that this has cut short is no fault of the values
        }
        for (ManagedFile file : files) {
            reads.settings()
                    .beans()
                    .replace(file, file.values(), file.finish().stream().toList());
        }
        restarts = files.stream().flatMap(ManagedFile::pendingRestarts).toList();
        isReady = files.stream().allMatch(ManagedFile::isWritten);
        isStarted = true;
    }

    boolean isAnyRejected() {
        return files.stream().anyMatch(file -> file.rejection() != null);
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
        return key -> files.stream().anyMatch(file -> file.binds(namespace, key));
    }

    @Override
    public Map<String, Hider> hiders(String namespace, Collection<String> keys) {
        Map<String, Hider> hiders = new HashMap<>();
        files.forEach(file -> hiders.putAll(file.hiders(namespace, keys)));
        return hiders;
    }

    @Override
    public List<PendingRestart> pendingRestarts() {
        return restarts;
    }

    /** Ends a command that runs. Its reload is made up for at the next start. */
    @Override
    public void close() {
        Optional.ofNullable(ofrep).ifPresent(OfrepServer::close);
        thread.shutdownNow();
        try {
            var unused = thread.awaitTermination(CLOSE_MAX.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
