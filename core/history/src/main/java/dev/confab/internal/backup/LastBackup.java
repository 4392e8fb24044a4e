package dev.confab.internal.backup;

import static dev.confab.internal.backup.HedgedWrite.RETRY_NANOS;

import dev.confab.internal.history.Backup;
import dev.confab.internal.history.History;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a closing node writes: the values, the history while there is time, and the closed heartbeat. The heartbeat comes last because a
 * successor begins as soon as it sees it. Each step has its own thread, so none waits for a request that hangs.
 */
record LastBackup(
        BackupContext context,
        BackupWriter writer,
        History history,
        Supplier<Backup> source,
        State state,
        long untilNanos) {

    /** A larger history is written after the values. */
    static final long SMALL_HISTORY_BYTES = 256 << 10;

    private static final Log log = Log.of(LastBackup.class);

    /** Blocks. Throws an {@link IllegalStateException} if the values or the heartbeat cannot be written. */
    void write(boolean isLast, BooleanSupplier prepareContinuation) {
        try {
            writer.cancelRegularUploads();
            AtomicLong found = new AtomicLong();
            hedged().request(() -> found.compareAndSet(0, writer.generation(state)));
            long own = found.get();
            Upload ofHistory = new Upload();
            DirectoryJob.Work remainder = saveValues(own, ofHistory);
            boolean mustMove = isLast && !writer.areBeatsSettled(); // then the history is sent only after the move
            CountDownLatch rest = mustMove ? null : saveFor(leftNanos() / 3 * 2, remainder);
            long generation = isLast ? generationToClose(own) : own;
            if (generation != own) {
                ofHistory.cancel();
                ofHistory = new Upload();
                remainder = saveValues(generation, ofHistory);
            }
            if (rest == null || generation != own) {
                rest = saveFor(leftNanos() / 3 * (mustMove ? 2 : 1), remainder);
            }
            if (isLast) {
                var phase = prepareContinuation.getAsBoolean() ? Heartbeat.Phase.CONTINUABLE : Heartbeat.Phase.CLOSED;
                writeHeartbeat(generation, phase, ofHistory);
                String done = "[{}] is the last voter; revision={} is backed up in {}";
                log.info(done, context.node(), state.revision(), context.directory());
            }
            if (!ofHistory.isCancelled() && await(rest, leftNanos())) {
                await(optional("delete old backups", () -> writer.prune(generation, state, history)), leftNanos() / 3);
            } else {
                log.warn("[{}] backed up the values, but not the history in time; raise closeWithin", context.node());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("it was interrupted", e);
        }
    }

    /** Writes the values, with the history if that is small. Returns the work that remains, which uses that upload. */
    private DirectoryJob.Work saveValues(long generation, Upload ofHistory) throws InterruptedException {
        Optional<StoredBackup> present = writer.current(state).filter(found -> found.generation() == generation);
        // Dated before their commit, the values alone never outrank or replace a full backup by any node.
        Instant ofValues =
                present.map(StoredBackup::written).orElse(state.time().minusSeconds(2));
        try (Backup whole = smallBackup()) {
            if (present.isEmpty()) {
                Backup backup = whole == null ? Backup.of(state) : whole;
                Instant time = whole == null ? ofValues : context.clock().instant();
                hedged().upload(upload -> writer.write(generation, backup, time, upload));
            }
            return () -> {
                if (whole == null
                        && present.filter(context.directory()::hasHistory).isEmpty()) {
                    saveHistory(generation, ofValues, ofHistory);
                }
            };
        }
    }

    /** Null if the history is large or cannot be read now; that must not cost the values. */
    private @Nullable Backup smallBackup() {
        try {
            return history.isOn() && history.backupBytes() > SMALL_HISTORY_BYTES ? null : fullBackup();
        } catch (RuntimeException | OutOfMemoryError e) {
            log.debug("[{}] backs up the values first", context.node(), e);
            return null;
        }
    }

    private Backup fullBackup() {
        Backup backup = source.get();
        try {
            BackupWriter.requireReached(state, backup);
            return backup;
        } catch (IllegalStateException e) {
            backup.close();
            throw e;
        }
    }

    /** Starts to write the history, and waits for it that long. The latch opens when it has ended. */
    private CountDownLatch saveFor(long nanos, DirectoryJob.Work work) throws InterruptedException {
        CountDownLatch ended = optional("back up the history", () -> {
            while (context.isBucket() && leftNanos() > 2 * RETRY_NANOS) {
                if (DirectoryJob.attempt(context, work).isEmpty()) {
                    return;
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
            work.run();
        });
        await(ended, nanos);
        return ended;
    }

    private void saveHistory(long generation, Instant ofValues, Upload upload) throws IOException {
        try (Backup full = fullBackup()) {
            if (!full.labelled().isEmpty()) {
                writer.write(generation, Backup.of(full.state(), full.labelled()), ofValues.plusSeconds(1), upload);
            }
            if (!full.records().isEmpty()) {
                Instant now = context.clock().instant();
                Instant earliest = ofValues.plusSeconds(2);
                writer.write(generation, full, now.isAfter(earliest) ? now : earliest, upload);
            }
        } catch (CancellationException e) {
            // The close writes the history in the next generation, or needs the link for the heartbeat.
        }
    }

    /** On a slow link the history can crowd the heartbeat out, and then gives way. */
    private void writeHeartbeat(long generation, Heartbeat.Phase phase, Upload ofHistory) throws InterruptedException {
        AtomicBoolean isRepeated = new AtomicBoolean();
        hedged().request(() -> {
            if (isRepeated.getAndSet(true) && ofHistory.isSending()) {
                ofHistory.cancel();
            }
            writer.writeHeartbeat(generation, state, phase);
        });
    }

    /** If an open heartbeat may still arrive and replace the closed one, the close moves to the next generation. */
    private long generationToClose(long own) throws InterruptedException {
        AtomicLong generation = new AtomicLong(own);
        if (!writer.stopBeats(Math.min(RETRY_NANOS, leftNanos() / 3))) {
            hedged().request(() ->
                    generation.compareAndSet(own, context.directory().createHeartbeat(own + 1) ? own + 1 : own));
        }
        return generation.get();
    }

    private HedgedWrite hedged() {
        return new HedgedWrite(context, untilNanos);
    }

    private CountDownLatch optional(String what, DirectoryJob.Work work) {
        CountDownLatch ended = new CountDownLatch(1);
        DirectoryJob.start(context, work, failure -> {
            failure.ifPresent(why -> log.warn("[{}] could not {}: {}", context.node(), what, why));
            ended.countDown();
        });
        return ended;
    }

    private static boolean await(CountDownLatch ended, long nanos) throws InterruptedException {
        return ended.await(Math.max(nanos, RETRY_NANOS / 10), TimeUnit.NANOSECONDS);
    }

    private long leftNanos() {
        return untilNanos - context.nanos();
    }
}
