package dev.confab.spring;

import dev.confab.internal.spring.start.NodeStartException;
import java.util.concurrent.TimeoutException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Lets Spring Boot say why there is no node in its own way, without a stack trace. */
final class NodeStartFailureAnalyzer extends AbstractFailureAnalyzer<NodeStartException> {

    private static final String WAITING =
            "Start the nodes that it waits for, or correct the properties confab.*. To run without a"
                    + " cluster, as on a laptop, set confab.in-memory=true, and confab.initial-values if the application needs keys to start.";
    private static final String OTHER =
            "Follow the description. If it names an option of the builder, set its property:"
                    + " dataDirectory(...) is confab.data-directory.";

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, NodeStartException cause) {
        return new FailureAnalysis(
                cause.getMessage(), findCause(cause, TimeoutException.class) != null ? WAITING : OTHER, cause);
    }
}
