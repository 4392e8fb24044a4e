package dev.confab.internal.backup;

import dev.confab.internal.text.Log;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * One step of the last backup, repeated until it succeeds or the time is over. With a bucket, another attempt begins after a failure, or
 * beside those that the {@link UploadRace} has given up. A mount retries by itself. Confined to the closing thread; used once.
 */
final class HedgedWrite {

    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Log log = Log.of(HedgedWrite.class);
    private static final int CHECKS_PER_PATIENCE = 6;

    private final BackupContext context;
    private final long untilNanos;
    private final UploadRace race = new UploadRace();
    private final BlockingQueue<Ended> ends = new LinkedBlockingQueue<>();

    /** Runs on a thread of its own, and may block. */
    interface Attempt {
        void run(Upload upload) throws IOException;
    }

    private record Ended(Upload upload, Optional<String> failure) {}

    HedgedWrite(BackupContext context, long untilNanos) {
        this.context = context;
        this.untilNanos = untilNanos;
    }

    /** As {@link #upload}, for a request that is too small to compete for the link, and so is repeated sooner. */
    void request(DirectoryJob.Work request) throws InterruptedException {
        run(upload -> request.run(), RETRY_NANOS);
    }

    /** Returns once an attempt has succeeded. Throws an {@link IllegalStateException} if the last one fails. */
    void upload(Attempt attempt) throws InterruptedException {
        run(attempt, leftNanos());
    }

    private void run(Attempt attempt, long patienceMaxNanos) throws InterruptedException {
        long checkNanos = patienceNanos(patienceMaxNanos) / CHECKS_PER_PATIENCE;
        begin(attempt, patienceMaxNanos);
        while (!awaitSuccess(checkNanos)) {
            if (race.isEmpty() || (mayRetry() && race.needsAttempt())) {
                begin(attempt, patienceMaxNanos);
            }
        }
        race.cancelAll();
    }

    private void begin(Attempt attempt, long patienceMaxNanos) {
        Upload upload = race.begin(patienceNanos(patienceMaxNanos));
        DirectoryJob.start(context, () -> attempt.run(upload), failure -> ends.add(new Ended(upload, failure)));
    }

    private boolean awaitSuccess(long nanos) throws InterruptedException {
        Ended ended = ends.poll(nanos, TimeUnit.NANOSECONDS);
        if (ended == null) {
            race.onWaited(nanos, leftNanos());
            return false;
        }
        if (ended.failure().isPresent()) {
            onFailed(ended.upload(), ended.failure().get());
        }
        return ended.failure().isEmpty();
    }

    private void onFailed(Upload upload, String why) throws InterruptedException {
        race.onFailed(upload);
        if (mayRetry() && !upload.isCancelled()) {
            log.warn("[{}] could not write its last backup yet: {}", context.node(), why);
            TimeUnit.NANOSECONDS.sleep(patienceNanos(RETRY_NANOS)); // back-off before the next attempt
        }
        if (race.isEmpty() && !mayRetry()) {
            throw new IllegalStateException(why);
        }
    }

    private long patienceNanos(long maxNanos) {
        return Math.max(RETRY_NANOS / 4, Math.min(maxNanos, leftNanos() / 3));
    }

    private boolean mayRetry() {
        return context.isBucket() && leftNanos() > 0;
    }

    private long leftNanos() {
        return untilNanos - context.nanos();
    }
}
