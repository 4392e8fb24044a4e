package dev.confab.watch;

import dev.confab.internal.watch.Selection;
import dev.confab.internal.watch.Start;
import dev.confab.internal.watch.WatchRequest;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What a listener wants to hear of one namespace: which keys, how much, from when, and where its code runs. Immutable; each
 * method returns a new watch.
 */
public final class Watch {

    /** How many events may wait for a listener in {@link Delivery#EVERY_CHANGE}, unless {@link #queueMax} says otherwise. */
    public static final int QUEUE_MAX = 1_000;

    static {
        WatchRequest.OF.register(Watch::request);
    }

    private final Selection selection;
    private final Delivery mode;
    private final Start start;
    private final @Nullable Executor executor;
    private final int queueMax;

    private Watch(Selection selection, Delivery mode, Start start, @Nullable Executor executor, int queueMax) {
        this.selection = selection;
        this.mode = mode;
        this.start = start;
        this.executor = executor;
        this.queueMax = queueMax;
    }

    /**
     * Watches that key, whether it exists or not: the listener receives what {@code get} of it returns. On layers, that is the key in any
     * spelling, and events name it as it is given here. The items of a list are other keys; use {@link #prefix} or a setting for them.
     */
    public static Watch key(String key) {
        return watch(new Selection.Key(Objects.requireNonNull(key, "key")));
    }

    /** Watches every key that begins with the prefix, those that do not exist yet included. */
    public static Watch prefix(String prefix) {
        return watch(new Selection.Prefix(Objects.requireNonNull(prefix, "prefix")));
    }

    /** Watches every key of the namespace. */
    public static Watch namespace() {
        return watch(new Selection.Prefix(""));
    }

    private static Watch watch(Selection selection) {
        return new Watch(selection, Delivery.EVERY_CHANGE, new Start.Now(), null, QUEUE_MAX);
    }

    /** How much is heard; {@link Delivery#EVERY_CHANGE} by default. */
    public Watch mode(Delivery newMode) {
        return new Watch(selection, newMode, start, executor, queueMax);
    }

    /** Hears what is committed after the call that registers it. The default. */
    public Watch fromNow() {
        return startingAt(new Start.Now());
    }

    /** The first call carries the matching values that are present, possibly none, as a {@link WatchEvent.Kind#PRESENT}. */
    public Watch withPresent() {
        return startingAt(new Start.Present());
    }

    /**
     * Resumes after what the application has seen: {@link WatchEvent#epoch} and {@link WatchEvent#revision} of the last event
     * it dealt with. The commits since then come first, one by one in {@link Delivery#EVERY_CHANGE} whatever {@link
     * #queueMax} is, as one difference in {@link Delivery#LATEST}.
     *
     * <p>Where this node no longer remembers them, or the epoch is an older one, the first call carries the present matching
     * values instead, marked as {@link WatchEvent.Kind#DIFFERENCE} and {@link WatchEvent#isComplete}: what changed is unknown,
     * and removed keys are recognised by their absence. A node remembers commits in memory only, so this is what follows a
     * restart of the process unless no commit was made in between. Where the revision lies ahead of this node, nothing is
     * heard until it has caught up; where it catches up by a snapshot from beyond, the whole present is told likewise.
     *
     * <p>The first call also carries the present values if the position is from the other side of a restore, a recovery or a founding from
     * a backup, or is still ahead when the node has caught up. A cluster that began empty cannot recognise a position of another such
     * cluster that it has reached itself: if {@code token().cluster()} has changed, use {@link #withPresent}.
     */
    public Watch after(long epoch, long revision) {
        requireAtLeastZero(epoch, "an epoch");
        requireAtLeastZero(revision, "a revision");
        return startingAt(new Start.After(epoch, revision));
    }

    /**
     * Like {@link #after(long, long)} in the cluster and epoch in which this node is when the watch is registered. An application that
     * remembers revisions beyond a restore of the cluster must remember the epoch too: the same number in another epoch is
     * another commit, and changes would be missed in silence.
     */
    public Watch after(long revision) {
        requireAtLeastZero(revision, "a revision");
        return startingAt(new Start.After(Start.After.PRESENT_EPOCH, revision));
    }

    /**
     * Where the listener runs; by default on one of up to three threads of the node, which all listeners without an executor
     * share. One that blocks holds up the others for less than 100 ms: then a spare thread takes its place. The executor is itself called on
     * such a thread, never on the node loop. It must run each task once, or reject it: what it drops without a word silences this subscription. A
     * rejected task is retried until the executor is shut down.
     */
    public Watch on(Executor newExecutor) {
        return new Watch(selection, mode, start, Objects.requireNonNull(newExecutor, "executor"), queueMax);
    }

    /**
     * How many events may wait for the listener, at least 1; {@link #QUEUE_MAX} by default. Past that they are dropped and
     * the listener gets one {@link WatchEvent.Kind#DIFFERENCE} from what it last heard to the newest state, and goes on.
     * Does not matter in {@link Delivery#LATEST}.
     */
    public Watch queueMax(int newQueueMax) {
        if (newQueueMax < 1) {
            throw new IllegalArgumentException("queueMax must be >= 1, was " + newQueueMax);
        }
        return new Watch(selection, mode, start, executor, newQueueMax);
    }

    /** Whether the key is among those watched. */
    public boolean matches(String key) {
        return selection.matches(key);
    }

    /** Keys and mode, for logs. */
    @Override
    public String toString() {
        return request().toString();
    }

    private static void requireAtLeastZero(long value, String what) {
        if (value < 0) {
            throw new IllegalArgumentException(what + " must be >= 0, was " + value);
        }
    }

    private WatchRequest request() {
        return new WatchRequest(selection, start, mode, mode == Delivery.LATEST ? 1 : queueMax, executor);
    }

    private Watch startingAt(Start newStart) {
        return new Watch(selection, mode, newStart, executor, queueMax);
    }
}
