package dev.confab.internal.supervision;

import dev.confab.internal.text.Log;
import dev.confab.internal.text.Shortage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one place that hears of each {@code Error} and each stalled thread of a node.
 *
 * <p>An {@code Error} can cut any task short, so nobody knows what was left undone. Therefore all {@linkplain #addRepair repairs} run after
 * any of them, with back-off, until a round has passed without a new one and no part is broken. Until then the node is healing.
 *
 * <p>It has no thread: the node loop runs the repairs, and whoever asks for the health computes it. Thread-safe, except {@link #repair}.
 */
public final class Supervisor {

    /** How long a task of a protocol thread may run before that thread counts as stalled. */
    public static final Duration STALL = Duration.ofSeconds(10);

    static final long PAUSE_NANOS_MIN = 100_000_000L;
    static final long PAUSE_NANOS_MAX = 2_000_000_000L;

    private static final long WARNING_PAUSE_NANOS = 10_000_000_000L;
    private static final long GIVE_WAY_NANOS = 10_000_000L;
    private static final Log log = Log.of(Supervisor.class);

    private final String node;
    private final LongSupplier nanoTime;
    private final List<Vitals> parts = new CopyOnWriteArrayList<>();
    private final List<Runnable> repairs = new CopyOnWriteArrayList<>();
    private volatile Runnable wakeLoop = () -> {};
    private volatile @Nullable Throwable lastError;
    private volatile long lastErrorNanos;
    private volatile boolean hasNewError;
    private volatile boolean isRepairing;

    // Confined to the node loop.
    private long pauseNanos;
    private long dueNanos;
    private long quietUntilNanos;
    private boolean hasWarned;

    public Supervisor(String node, LongSupplier nanoTime) {
        this.node = node;
        this.nanoTime = nanoTime;
        this.quietUntilNanos = nanoTime.getAsLong();
    }

    /**
     * Adds a thread or another part.
     *
     * @param name for messages, as in "the history"
     */
    public Vitals watch(String name) {
        return watch(name, STALL);
    }

    /** As {@link #watch(String)}, for a thread whose tasks may take that long. */
    public Vitals watch(String name, Duration taskMax) {
        Vitals part = new Vitals(this, name, taskMax.toNanos());
        parts.add(part);
        return part;
    }

    /** Adds a task that makes up for what an {@code Error} may have left undone. It runs on the loop, also if nothing was left, and must not block. */
    public void addRepair(Runnable repair) {
        repairs.add(repair);
    }

    public void removeRepair(Runnable repair) {
        repairs.remove(repair);
    }

    /** Sets what makes the loop call {@link #repair}. It must not allocate. */
    public void wakeWith(Runnable wake) {
        wakeLoop = wake;
    }

    /** Whether the node is not healing, and no part is stalled or lost. */
    public boolean isWell() {
        for (Vitals part : parts) {
            if (!part.isWell()) {
                return false;
            }
        }
        return !hasNewError && !isRepairing;
    }

    public boolean hasStall() {
        return parts.stream().anyMatch(Vitals::isStalled);
    }

    /** Why the node is not {@linkplain #isWell well}. */
    public Optional<String> problem() {
        return loss().or(() ->
                        parts.stream().flatMap(part -> part.problem().stream()).findFirst())
                .or(() -> hasNewError || isRepairing ? Optional.of(healing()) : Optional.empty());
    }

    /** What only a restart of the process repairs: a thread that cannot be replaced, or a class whose initializer failed. */
    public Optional<String> loss() {
        return parts.stream().flatMap(part -> part.loss().stream()).findFirst();
    }

    /** Describes the last {@code Error}, if there was one since that time. */
    public Optional<String> errorSince(long nanos) {
        return lastError != null && lastErrorNanos - nanos >= 0 ? Optional.of(explain(lastError)) : Optional.empty();
    }

    /** Runs the repairs if they are due. Call it on the loop, and again after the returned nanoseconds or when woken. */
    public long repair() {
        if (!hasNewError && !isRepairing) {
            return Long.MAX_VALUE;
        }
        long now = now();
        if (!isRepairing) {
            isRepairing = true;
            pauseNanos = PAUSE_NANOS_MIN;
            dueNanos = now + pauseNanos;
        } else if (now - dueNanos >= 0) {
            pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
            dueNanos = now + pauseNanos;
            if (hasNewError || parts.stream().anyMatch(Vitals::isBroken)) {
                runRepairs();
                warn(now);
            } else {
                healed();
            }
        }
        return dueNanos - now;
    }

    private void runRepairs() {
        hasNewError = false;
        for (Runnable repair : repairs) {
            try {
                repair.run();
            } catch (RuntimeException | Error e) { // the others must not wait for this one
                note(e);
            }
        }
    }

    private void warn(long now) {
        if (!hasWarned && now - quietUntilNanos >= 0) {
            log.warn("[{}] {}", node, healing(), lastError);
            hasWarned = true;
            quietUntilNanos = now + WARNING_PAUSE_NANOS;
        }
    }

    private void healed() {
        isRepairing = false;
        wakeLoop.run(); // so that the listeners of the connection are notified
        if (hasWarned) {
            hasWarned = false;
            log.info("[{}] works again", node);
        }
    }

    private String healing() {
        return "this node is recovering: " + explain(lastError);
    }

    static String explain(@Nullable Throwable cause) {
        return Shortage.textOr(cause, String.valueOf(cause));
    }

    void note(Throwable error) {
        lastErrorNanos = now();
        lastError = error;
        hasNewError = true;
        wakeLoop.run();
        if (Shortage.of(error) == Shortage.HEAP) {
            giveWay();
        }
    }

    /**
     * Each failed allocation costs full collections under an unfair lock. A thread that tried again at once would starve the application's
     * thread that is about to fail and free the heap.
     */
    private static void giveWay() {
        LockSupport.parkNanos(1); // uses up a permit
        LockSupport.parkNanos(GIVE_WAY_NANOS);
    }

    void logBug(String part, Throwable bug) {
        log.error("[{}] a task failed in {}, the node goes on; please report this", node, part, bug);
    }

    void remove(Vitals part) {
        parts.remove(part);
    }

    long now() {
        return nanoTime.getAsLong();
    }
}
