package dev.confab.internal.source;

import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.text.Log;
import dev.confab.source.SourceProblem;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with a source at present; each new problem is logged and told once, in order. Confined to the source's thread, but for the
 * listener, which is called elsewhere.
 */
final class ProblemReports {

    /** How many problems wait for a listener that is slow; of more than that the oldest are dropped. */
    static final int UNTOLD_MAX = 100;

    private static final Log log = Log.of(ProblemReports.class);

    private final String node;
    private final String source;
    private final Consumer<SourceProblem> listener;
    private final BlockingQueue<SourceProblem> untold = new ArrayBlockingQueue<>(UNTOLD_MAX);
    private final CoalescingTask telling;
    private @Nullable SourceProblem current;

    ProblemReports(PublicationTarget target, String source, Consumer<SourceProblem> listener) {
        this.node = target.node();
        this.source = source;
        this.listener = listener;
        this.telling = new CoalescingTask(target.listeners(), null, this::tell, this::failed);
    }

    Optional<SourceProblem> current() {
        return Optional.ofNullable(current);
    }

    void report(SourceProblem.Kind kind, String message) {
        SourceProblem problem = new SourceProblem(source, kind, message);
        if (problem.equals(current)) {
            return;
        }
        current = problem;
        log.warn("[{}] source {} has a problem, {}: {}", node, source, kind, message);
        while (!untold.offer(problem)) {
            untold.poll();
        }
        telling.ask();
    }

    /** One at a time, so that one that the listener throws at is not in the way of the next. */
    private void tell() {
        SourceProblem next = untold.poll();
        if (next != null) {
            telling.ask();
            listener.accept(next);
        }
    }

    private void failed(Throwable cause) {
        log.error("[{}] the listener to problems of source {} failed", node, source, cause);
    }

    void clear() {
        if (current != null) {
            current = null;
            log.info("[{}] source {} is well again", node, source);
        }
    }
}
