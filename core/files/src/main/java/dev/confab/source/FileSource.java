package dev.confab.source;

import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.source.FilePublisher;
import dev.confab.internal.source.FileSourceAccess;
import dev.confab.internal.source.PublicationTarget;
import dev.confab.internal.text.Log;
import dev.confab.model.ClosedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows files and publishes them when they change: all that changed together as one commit, with the checksums as its reason. It
 * looks at them again and again, on a thread of its own, so that links which are swapped, files renamed into place and file
 * systems of other machines are all the same to it. Thread-safe.
 *
 * <p>Several nodes may follow copies of the same files, and do publish once: what was published last stands in the store beside
 * the values, and who comes second finds it there. A node whose files were published before and replaced since is behind, and
 * publishes nothing, unless its files were what is published and were changed to that. So nodes that disagree come to rest, on
 * what was published last, and those whose files differ report it. A deployment that is rolled back is the exception: a node that started after
 * the later publication publishes its earlier files once all nodes with the later ones have closed in order. Those win again if they return.
 *
 * <p>What somebody changes by hand stays until the file changes, or {@link #publishNow}. What a change of the files does not
 * touch is not written.
 *
 * <p>Under a {@linkplain dev.confab.Sealing sealed prefix} it encrypts nothing, because others could test guesses against the checksum: all values
 * of a file must be encrypted to the present key already, by {@code confab seal}. Otherwise it sends nothing, and names the file and the key in
 * its status. It does so at once after a rotation, while the old key is still at hand, and never undoes {@code reseal()}.
 */
public final class FileSource implements AutoCloseable {

    private static final Log log = Log.of(FileSource.class);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(2);

    static {
        FileSourceAccess.SOURCE.register(FileSource::start);
    }

    private final String name;
    private final PublicationTarget target;
    private final SerialExecutor serialExecutor;
    private final FilePublisher filePublisher;
    private final Object lock = new Object();
    private long dueNanos; // of its executor
    private @Nullable CompletableFuture<SourceStatus> asked;
    private @Nullable CompletableFuture<SourceStatus> served;

    private FileSource(FileSourceOptions options, PublicationTarget target) {
        this.name = options.values.name();
        this.target = target;
        this.dueNanos = target.nanoTime();
        this.filePublisher = new FilePublisher(options, target, this::wake);
        this.serialExecutor = SerialExecutor.start(
                task -> {
                    Thread own = new Thread(task, "confab-" + target.node() + "-source-" + name);
                    own.setDaemon(true);
                    return own;
                },
                e -> log.error("[{}] source {} failed, and goes on", target.node(), name, e));
    }

    private static FileSource start(FileSourceOptions options, PublicationTarget target) {
        FileSource source = new FileSource(options, target);
        target.answerFor(source.filePublisher);
        source.serialExecutor.pace(source::stepIfDue);
        return source;
    }

    /** Its name. */
    public String name() {
        return name;
    }

    /** How it stood after its last look. */
    public SourceStatus status() {
        return filePublisher.status();
    }

    /**
     * Publishes the files as they are now, once they are at rest and this node is ready, also where they did not change, or this
     * node is behind. What a rollback or {@code flag off} took away stays away.
     *
     * @return a future of how the source stands after one attempt; what went wrong is in {@link SourceStatus#problem}. It fails
     *     with {@link ClosedException} where the source is closed before
     */
    public CompletableFuture<SourceStatus> publishNow() {
        CompletableFuture<SourceStatus> future;
        synchronized (lock) {
            asked = asked == null ? new CompletableFuture<>() : asked;
            future = asked;
        }
        wake();
        if (isClosed()) {
            endAsked();
        }
        return target.answer(future.copy());
    }

    /** Whether it has ended: closed, or its node was. */
    public boolean isClosed() {
        return filePublisher.isClosed();
    }

    /** Ends it without waiting: a write that is under way may still be committed. Idempotent. */
    public void stop() {
        filePublisher.close();
        serialExecutor.endNow();
        endAsked();
    }

    /**
     * Ends it. Blocks for up to two seconds, for a write that is under way; one that no leader answered by then may still be
     * committed. Nothing is published after that. Idempotent; may be called from its own callbacks.
     */
    @Override
    public void close() {
        stop();
        long untilNanos = target.nanoTime() + CLOSE_MAX.toNanos();
        if (!serialExecutor.isCurrent() && serialExecutor.awaitEnd(untilNanos)) {
            awaitWritten(untilNanos);
        }
    }

    private void awaitWritten(long untilNanos) {
        try {
            filePublisher.written().get(untilNanos - target.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.debug("source {} closed with a write under way", name);
        }
    }

    private void wake() {
        serialExecutor.nudge();
    }

    /** Needs no timer, which a shortage of memory could lose. */
    private long stepIfDue(boolean isWoken) {
        if (isWoken || target.nanoTime() - dueNanos >= 0) {
            try {
                step();
            } finally {
                dueNanos = target.nanoTime() + filePublisher.pauseNanos();
            }
        }
        if (filePublisher.isClosed()) {
            stop();
        }
        return dueNanos - target.nanoTime();
    }

    private void step() {
        if (beginsToServe()) {
            filePublisher.force();
        }
        filePublisher.onTick(target.nanoTime());
        if (!filePublisher.isAsked()) {
            endServed();
        }
    }

    /** Who asks while another is served may have changed the files since that began, and is served after. */
    private boolean beginsToServe() {
        synchronized (lock) {
            if (served != null || asked == null) {
                return false;
            }
            served = asked;
            asked = null;
            return true;
        }
    }

    private void endServed() {
        CompletableFuture<SourceStatus> done;
        boolean isOneWaiting;
        synchronized (lock) {
            done = served;
            served = null;
            isOneWaiting = asked != null;
        }
        if (done != null) {
            done.complete(filePublisher.status());
        }
        if (isOneWaiting) {
            wake();
        }
    }

    private void endAsked() {
        List<CompletableFuture<SourceStatus>> open;
        synchronized (lock) {
            open = Stream.of(served, asked).filter(Objects::nonNull).toList();
            served = null;
            asked = null;
        }
        open.forEach(each ->
                each.completeExceptionally(new ClosedException("source " + name + " is closed; start another")));
    }
}
