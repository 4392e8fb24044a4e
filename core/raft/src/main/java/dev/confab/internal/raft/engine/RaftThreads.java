package dev.confab.internal.raft.engine;

import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.supervision.Vitals;
import io.atomix.utils.concurrent.SingleThreadContext;
import io.atomix.utils.concurrent.ThreadContext;
import io.atomix.utils.concurrent.ThreadContextFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one opening of a ledger. The first {@code Error} stops them all: the engine would go on with the next task, and so skip
 * an entry or answer from a half-changed state. To the other voters that looks like a crash. Thread-safe.
 */
public final class RaftThreads implements ThreadContextFactory, Thread.UncaughtExceptionHandler {

    /** The engine's constructor starts the threads, and passes them nothing of ours. */
    private static final ThreadLocal<RaftThreads> BUILDING = new ThreadLocal<>();

    private final Supervisor supervisor;
    private final BooleanSupplier isLoopStalled;
    private final Consumer<Throwable> onFailure;
    private final List<SingleThreadContext> contexts = new CopyOnWriteArrayList<>();
    private final List<Vitals> vitals = new CopyOnWriteArrayList<>();
    private volatile boolean isStopped;

    /** Calls {@code onFailure}, on any thread, if the ledger must be closed and opened again. */
    public RaftThreads(Supervisor supervisor, BooleanSupplier isLoopStalled, Consumer<Throwable> onFailure) {
        this.supervisor = supervisor;
        this.isLoopStalled = isLoopStalled;
        this.onFailure = onFailure;
    }

    /** Runs a constructor of the engine, and owns the threads that it starts, also if it fails. */
    public <T> T build(Supplier<T> constructor) {
        BUILDING.set(this);
        try {
            return constructor.get();
        } finally {
            BUILDING.remove();
        }
    }

    /** Takes a thread that was started within {@link #build}. */
    public static void adopt(SingleThreadContext context) {
        RaftThreads owner = BUILDING.get();
        if (owner != null) {
            Vitals watched = owner.supervisor.watch("a thread of the ledger");
            owner.vitals.add(watched);
            owner.contexts.add(context);
            context.executor().reportTo(watched);
            context.executor().thread().setUncaughtExceptionHandler(owner);
        }
    }

    /** Calls {@link #stopIfError} on the owner of that thread, if it has one. */
    public static boolean report(Thread thread, Throwable failure) {
        return thread.getUncaughtExceptionHandler() instanceof RaftThreads owner && owner.stopIfError(failure);
    }

    /** Fails the ledger if that is or wraps an {@code Error}, and returns whether it does. */
    public boolean stopIfError(@Nullable Throwable failure) {
        Error error = Vitals.errorIn(failure);
        if (error == null || error instanceof PoisonedError) {
            return false;
        }
        stop();
        askToReopen(error);
        return true;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        stopIfError(failure);
    }

    public void askToReopen(Throwable cause) {
        onFailure.accept(cause);
    }

    /** No further task begins. Allocates nothing, not even an iterator. */
    public void stop() {
        isStopped = true;
        for (int i = 0; i < contexts.size(); i++) {
            contexts.get(i).close();
        }
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Whether one of these threads or the node loop is stalled; then this voter should not lead. */
    public boolean isStalled() {
        return isLoopStalled.getAsBoolean() || vitals.stream().anyMatch(Vitals::isStalled);
    }

    /** Returns whether all threads have ended within that time. */
    public boolean awaitEnd(Duration atMost) {
        long untilNanos = System.nanoTime() + atMost.toNanos();
        return contexts.stream().allMatch(context -> context.executor().awaitEnd(untilNanos));
    }

    /** For the events of a session, of which there are none. */
    @Override
    public ThreadContext createContext() {
        return contexts.get(0);
    }

    @Override
    public void close() {
        stop();
        vitals.forEach(Vitals::close);
    }
}
