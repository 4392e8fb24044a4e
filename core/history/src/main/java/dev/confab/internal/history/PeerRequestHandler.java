package dev.confab.internal.history;

import dev.confab.internal.replica.DelayedExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers what peers ask of the history, on the disk's thread, a few at a time. Thread-safe. */
final class PeerRequestHandler {

    /** How many may wait at a time; others are sent away at once, and ask another node. */
    static final int ASKING_MAX = 4;

    private static final byte[] NO_COMMITS = BackfillBatch.NONE.encode();
    private static final byte[] NO_LABELS = LabelPage.encode(Optional.empty());

    private final PeerReads reads;
    private final DelayedExecutor disk;
    private final AtomicInteger asking = new AtomicInteger();
    private final Semaphore questions = new Semaphore(0);

    PeerRequestHandler(PeerReads reads, DelayedExecutor disk) {
        this.reads = reads;
        this.disk = disk;
    }

    CompletableFuture<byte[]> answer(byte[] question) {
        if (questions.availablePermits() == 0) {
            questions.release();
        }
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        if (asking.incrementAndGet() > ASKING_MAX) {
            asking.decrementAndGet();
            answer.completeExceptionally(
                    new IllegalStateException(ASKING_MAX + " others are being told of the history; ask another node"));
            return answer;
        }
        try {
            disk.run(() -> read(question, answer), Duration.ZERO);
        } catch (RuntimeException | Error e) {
            asking.decrementAndGet();
            answer.completeExceptionally(e);
        }
        return answer;
    }

    static boolean isEmpty(byte[] answer) {
        return Arrays.equals(answer, NO_COMMITS) || Arrays.equals(answer, NO_LABELS);
    }

    /** As {@link History#awaitQuestion}. */
    boolean awaitQuestion(Duration atMost) throws InterruptedException {
        return questions.tryAcquire(atMost.toNanos(), TimeUnit.NANOSECONDS) || asking.get() > 0;
    }

    private void read(byte[] question, CompletableFuture<byte[]> answer) {
        try {
            answer.complete(
                    LabelPage.Question.matches(question)
                            ? LabelPage.encode(reads.labelled(LabelPage.Question.decode(question)))
                            : reads.earlier(BackfillBatch.Question.decode(question))
                                    .encode());
        } catch (IOException | RuntimeException | Error e) {
            answer.completeExceptionally(e);
        }
        asking.decrementAndGet();
    }
}
