package dev.confab.internal.write;

import dev.confab.internal.state.Command;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The steps of a write whose command depends on what is stored, while later writes wait for it. This node's copy may be old, so whatever
 * the write reads needs a {@link #sync} before it, or a condition and {@link #repeat}. One step at a time, on any thread.
 */
public final class Turn {

    /** How often a write reads again because other nodes keep changing what it depends on. */
    static final int ATTEMPTS_MAX = 100;

    private final Steps steps;
    private final Duration deadline;
    private final LongSupplier nanoTime;
    private volatile long sinceNanos;
    private volatile boolean hasAnswer;

    /**
     * What a turn uses of its node.
     *
     * @param write checks and sends a command within a time
     * @param sync catches up within a time
     * @param onAnswer hears that the leader has answered
     * @param executor runs later attempts
     */
    record Steps(
            BiFunction<Command, Duration, CompletableFuture<Outcome>> write,
            Function<Duration, CompletableFuture<Void>> sync,
            Runnable onAnswer,
            Executor executor) {}

    Turn(Steps steps, Duration deadline, LongSupplier nanoTime) {
        this.steps = steps;
        this.deadline = deadline;
        this.nanoTime = nanoTime;
        this.sinceNanos = nanoTime.getAsLong();
    }

    /** Checks and sends one command. */
    public CompletableFuture<Outcome> write(Command command) {
        return steps.write().apply(command, left()).thenApply(this::answered);
    }

    /** Returns a future that completes when the replica has this node's earlier writes and all that was committed. */
    public CompletableFuture<Void> sync() {
        return steps.sync().apply(left()).thenApplyAsync(this::answered, steps.executor());
    }

    /**
     * Makes attempts until one ends otherwise than in a conflict that comes from an old copy. The replica has reached such a conflict
     * before the next attempt. The future fails with a {@link NoQuorumException} at the deadline, or after {@link #ATTEMPTS_MAX}.
     *
     * @param subject what the write reads, for that message
     * @param attempt gets its number, from 1
     */
    public CompletableFuture<Outcome> repeat(
            String subject, IntFunction<CompletableFuture<Outcome>> attempt, Predicate<Outcome.Conflict> isStale) {
        return repeat(subject, attempt, isStale, 1);
    }

    private CompletableFuture<Outcome> repeat(
            String subject,
            IntFunction<CompletableFuture<Outcome>> attempt,
            Predicate<Outcome.Conflict> isStale,
            int number) {
        return attempt.apply(number).thenCompose(outcome -> {
            if (!(outcome instanceof Outcome.Conflict conflict) || !isStale.test(conflict)) {
                return CompletableFuture.completedFuture(outcome);
            } else if (number == ATTEMPTS_MAX || leftNanos() <= 0) {
                throw new NoQuorumException(
                        "nothing was written: " + subject + " changed each of " + number
                                + " times that this node read it; try again",
                        null);
            }
            return CompletableFuture.supplyAsync(() -> repeat(subject, attempt, isStale, number + 1), steps.executor())
                    .thenCompose(Function.identity());
        });
    }

    /** The first answer may have waited behind a burst of earlier writes, so the deadline counts from it. */
    private <T> T answered(T answer) {
        if (!hasAnswer) {
            hasAnswer = true;
            sinceNanos = nanoTime.getAsLong();
        }
        steps.onAnswer().run();
        return answer;
    }

    private long leftNanos() {
        return deadline.toNanos() - (nanoTime.getAsLong() - sinceNanos);
    }

    private Duration left() {
        long minNanos = hasAnswer ? CheckedWrites.ATTEMPT_MIN.toNanos() : 0;
        return Duration.ofNanos(Math.max(minNanos, leftNanos()));
    }
}
