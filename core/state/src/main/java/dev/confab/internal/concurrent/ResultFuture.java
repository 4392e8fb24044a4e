package dev.confab.internal.concurrent;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The future of a call, as the application gets it. Who waits for it is woken at once by the thread that has the result, which never
 * runs code of the application; what depends on it runs on another executor, and may block there without holding up those who wait.
 */
public final class ResultFuture<T> extends CompletableFuture<T> {

    /** What is waited for. Nobody else can make anything depend on it. */
    private final CompletableFuture<T> result = new CompletableFuture<>();

    private final CompletableFuture<T> work;
    private final Executor dependents;
    private final Retry retry;

    private ResultFuture(CompletableFuture<T> work, Executor dependents) {
        this.work = work;
        this.dependents = dependents;
        this.retry = new Retry(dependents, () -> work.whenComplete(this::settle));
    }

    /**
     * Returns a future that completes as that one does. What the application cancels, or completes by itself, is cancelled there.
     *
     * @param dependents runs what depends on it
     */
    public static <T> CompletableFuture<T> of(CompletableFuture<T> work, Executor dependents) {
        if (work.isDone()) {
            return work;
        }
        ResultFuture<T> future = new ResultFuture<>(work, dependents);
        work.whenComplete(future::settle);
        return future;
    }

    private void settle(T value, @Nullable Throwable failure) {
        try {
            if (failure == null ? result.complete(value) : result.completeExceptionally(failure)) {
                dependents.execute(() -> publish(value, failure));
            } else if (retry.cause != null) {
                result.whenCompleteAsync(this::publish, dependents);
            }
        } catch (Error e) {
            retry.failed(e);
        }
    }

    /** Runs what depends on it. */
    private void publish(T value, @Nullable Throwable failure) {
        try {
            retry.end();
            var unused = failure == null ? super.complete(value) : super.completeExceptionally(failure);
        } catch (Error e) {
            retry.failed(e);
        }
    }

    /**
     * Who was told the result expects it of the methods too that cannot be overridden here, as {@code state()} of later releases of Java.
     * Called in threads of the application.
     */
    private void publishIfNothingDependsOnIt() {
        if (!super.isDone() && result.isDone() && getNumberOfDependents() == 0) {
            result.whenComplete(this::publish);
        }
    }

    @Override
    public boolean complete(T value) {
        boolean isFirst = result.complete(value);
        if (isFirst) {
            super.complete(value);
            work.cancel(false);
        }
        return isFirst;
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        boolean isFirst = result.completeExceptionally(failure);
        if (isFirst) {
            super.completeExceptionally(failure);
            work.cancel(false);
        }
        return isFirst;
    }

    /** The inherited one passes by {@link #complete}. */
    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, Executor executor) {
        executor.execute(() -> {
            try {
                if (!isDone()) {
                    complete(supplier.get());
                }
            } catch (Throwable e) { // as with the inherited one
                completeExceptionally(e);
            }
        });
        return this;
    }

    @Override
    public void obtrudeValue(T value) {
        result.obtrudeValue(value);
        super.obtrudeValue(value);
    }

    @Override
    public void obtrudeException(Throwable failure) {
        result.obtrudeException(failure);
        super.obtrudeException(failure);
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return completeExceptionally(new CancellationException()) || isCancelled();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        try {
            return result.get();
        } finally {
            publishIfNothingDependsOnIt();
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return result.get(timeout, unit);
        } finally {
            publishIfNothingDependsOnIt();
        }
    }

    @Override
    public T join() {
        try {
            return result.join();
        } finally {
            publishIfNothingDependsOnIt();
        }
    }

    @Override
    public T getNow(T valueIfAbsent) {
        return result.getNow(valueIfAbsent);
    }

    @Override
    public boolean isDone() {
        boolean isDone = result.isDone();
        publishIfNothingDependsOnIt();
        return isDone;
    }

    @Override
    public boolean isCancelled() {
        return result.isCancelled();
    }

    @Override
    public boolean isCompletedExceptionally() {
        return result.isCompletedExceptionally();
    }
}
