package dev.confab.internal.source;

import dev.confab.internal.text.Log;
import dev.confab.internal.watch.ListenerRegistry;
import dev.confab.source.SourceProblem;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with a source at present; each new problem is logged and told once, in order. Confined to the source's thread, but for the
 * listener, which is called elsewhere.
 */
final class ProblemReports {

    private static final Log log = Log.of(ProblemReports.class);

    private final String node;
    private final String source;
    private final ListenerRegistry<SourceProblem> listeners;
    private @Nullable SourceProblem current;

    ProblemReports(PublicationTarget target, String source, Consumer<SourceProblem> listener) {
        this.node = target.node();
        this.source = source;
        this.listeners = new ListenerRegistry<>(node, "problems of source " + source, target.listeners());
        listeners.add(listener);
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
        listeners.tell(problem);
    }

    void clear() {
        if (current != null) {
            current = null;
            log.info("[{}] source {} is well again", node, source);
        }
    }
}
