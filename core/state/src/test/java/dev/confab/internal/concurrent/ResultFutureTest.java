package dev.confab.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class ResultFutureTest {

    private final Queue<Runnable> dependents = new ArrayDeque<>();
    private final CompletableFuture<String> work = new CompletableFuture<>();
    private final CompletableFuture<String> future = ResultFuture.of(work, dependents::add);

    @Test
    void shouldWakeThoseWhoWaitBeforeAnythingThatDependsOnItRuns() throws Exception {
        CompletableFuture<String> dependent = future.thenApply(value -> value + "!");

        work.complete("done");

        assertThat(future.join()).isEqualTo("done");
        assertThat(future.get()).isEqualTo("done");
        assertThat(future.get(0, TimeUnit.SECONDS)).isEqualTo("done");
        assertThat(future.getNow("not yet")).isEqualTo("done");
        assertThat(future.isDone()).isTrue();
        assertThat(dependent.isDone()).isFalse();
        dependents.remove().run();
        assertThat(dependent.join()).isEqualTo("done!");
    }

    @Test
    void shouldFailWithWhatTheWorkFailedWith() {
        CompletableFuture<Throwable> heard = future.handle((value, failure) -> failure);
        IllegalStateException cause = new IllegalStateException("no");

        work.completeExceptionally(cause);
        dependents.remove().run();

        assertThatThrownBy(future::join).isInstanceOf(CompletionException.class).hasCause(cause);
        assertThatThrownBy(future::get).isInstanceOf(ExecutionException.class).hasCause(cause);
        assertThat(future.isCompletedExceptionally()).isTrue();
        assertThat(heard.join()).isSameAs(cause);
    }

    @Test
    void shouldCancelTheWorkThatNobodyWaitsForAnyMore() {
        assertThat(future.cancel(true)).isTrue();

        assertThat(future.isCancelled()).isTrue();
        assertThat(work.isCancelled()).isTrue();
        assertThatThrownBy(future::join).isInstanceOf(CancellationException.class);
    }

    @Test
    void shouldTakeTheTimeoutOfTheApplication() {
        assertThatThrownBy(future.orTimeout(1, TimeUnit.MILLISECONDS)::get)
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(TimeoutException.class);
        await().until(work::isCancelled);
    }

    @Test
    void shouldCompleteAllOfSeveral() {
        CompletableFuture<String> other = ResultFuture.of(new CompletableFuture<>(), dependents::add);
        CompletableFuture<Void> all = CompletableFuture.allOf(future, other);

        work.complete("done");
        other.complete("by hand");
        dependents.remove().run();

        assertThat(all.isDone()).isTrue();
    }

    @Test
    void shouldTellThoseWhoWaitWhatTheApplicationCompletesItWith() {
        future.completeAsync(() -> "by another", Runnable::run);
        assertThat(future.getNow("not yet")).isEqualTo("by another");
        assertThat(work.isCancelled()).isTrue();

        future.obtrudeValue("by force");
        assertThat(future.getNow("not yet")).isEqualTo("by force");

        future.obtrudeException(new IllegalStateException("no"));
        assertThat(future.isCompletedExceptionally()).isTrue();
    }

    /** What cannot be overridden looks there, as {@code resultNow()} and {@code state()} of later releases of Java. */
    @Test
    void shouldBeDoneInEveryRespectWhenTheApplicationWasToldSo() {
        work.complete("done");

        assertThat(future.isDone()).isTrue();

        assertThat(future).asString().contains("Completed normally");
        assertThat(future.thenApply(value -> value + "!")).isCompletedWithValue("done!");
    }
}
