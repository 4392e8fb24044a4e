package dev.confab.internal.node;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A node's end, in stages under one deadline. Each stage must be over by its own moment, counted from the beginning of the whole;
 * what it does not need is there for those behind it. One that hangs is left to itself then, and one that fails keeps none of
 * the others from their end. Used by one thread.
 */
final class Shutdown {

    /** How long a node may take to close by default, less what a busy machine adds to it. */
    static final Duration TIME_MAX = Duration.ofMillis(4_500);

    private static final Log log = Log.of(Shutdown.class);
    private static final int WHOLE = 100;

    /** What a busy machine adds to the close. */
    private static final Duration MARGIN = Duration.ofMillis(500);

    /** Taken from {@link Stage#SEAT}. With the 2 % of {@link Stage#BACKUP} (90 ms), the last backup has one second. */
    private static final Duration BACKUP_RESERVE = Duration.ofMillis(910);

    /** The last backup also gets 1/5 of the time beyond {@link #TIME_MAX}. */
    private static final int BACKUP_DIVISOR = 5;

    private final long baseNanos;
    private final long extraNanos;
    private final long backupNanos;
    private final PeerId node;
    private final LongSupplier nanoTime;
    private final long beginNanos;
    private long usedExtraNanos;

    /** What ends, in this order, each with the percentage of {@link #TIME_MAX} that is over when it must be. */
    enum Stage {
        /** Another voter leads. */
        HANDOVER(22),
        /** Another node has the seat, which takes some steps of the leader. It gets the time beyond {@link #TIME_MAX}. */
        SEAT(66),
        /** The writes that were under way are answered. */
        WRITES(68),
        /** The last voter has written the last backup. Its reserve is taken from {@link #SEAT}. */
        BACKUP(70),
        GOODBYE(72),
        LOOP(80),
        LEDGER(90),
        TRANSPORT(97),
        /** What has a thread of its own, the disk and the listeners; those are interrupted then. */
        THREADS(WHOLE);

        private final int overBy;

        Stage(int overBy) {
            this.overBy = overBy;
        }
    }

    Shutdown(Duration timeMax, boolean hasBackups, PeerId node, LongSupplier nanoTime) {
        this.baseNanos = Math.min(timeMax.toNanos(), TIME_MAX.toNanos());
        this.extraNanos = timeMax.toNanos() - baseNanos;
        this.backupNanos = hasBackups ? BACKUP_RESERVE.toNanos() + extraNanos / BACKUP_DIVISOR : 0;
        this.node = node;
        this.nanoTime = nanoTime;
        this.beginNanos = nanoTime.getAsLong();
    }

    static Shutdown begin(NodeOptions options, LongSupplier nanoTime) {
        return new Shutdown(options.closeWithin().minus(MARGIN), options.backups() != null, options.node(), nanoTime);
    }

    /** How much more time it has than by default. */
    Duration extraTime() {
        return Duration.ofNanos(extraNanos);
    }

    /**
     * When that stage must be over, by the clock that this was begun with. The stages after the backup get only as much of the extra time
     * as the earlier ones have used, so a thread that hangs is not waited for any longer.
     */
    long untilNanos(Stage stage) {
        long shiftNanos = switch (stage) {
            case HANDOVER -> 0;
            case SEAT, WRITES -> extraNanos - backupNanos;
            case BACKUP -> extraNanos;
            case GOODBYE, LOOP, LEDGER, TRANSPORT, THREADS -> usedExtraNanos;
        };
        return beginNanos + baseNanos / WHOLE * stage.overBy + shiftNanos;
    }

    /**
     * Begins that stage and waits for its end.
     *
     * @param ending is told how long it may take, and returns at once
     */
    void await(Stage stage, Function<Duration, CompletableFuture<?>> ending) {
        try {
            ending.apply(left(stage)).get(left(stage).toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // what follows is begun, and not waited for either
        } catch (ExecutionException | TimeoutException | RuntimeException | OutOfMemoryError e) {
            log.debug("[{}] {} did not come to its end", node, stage, e);
        }
        if (stage.compareTo(Stage.BACKUP) <= 0) {
            usedExtraNanos = Math.min(nanoTime.getAsLong() - beginNanos, extraNanos);
        }
    }

    /** How long from now until that stage must be over. */
    Duration left(Stage stage) {
        return Duration.ofNanos(Math.max(0, untilNanos(stage) - nanoTime.getAsLong()));
    }
}
