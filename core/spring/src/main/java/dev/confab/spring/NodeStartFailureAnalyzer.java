package dev.confab.spring;

import dev.confab.internal.spring.start.NodeMode;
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
    private static final String CLIENT =
            "Follow the description. A client needs the URL of a node's HTTP API in confab.client.url, and in"
                    + " confab.client.token-file a token that may read all its layers. If Java does not trust the URL's"
                    + " certificate, set confab.client.authority. To run without a cluster, set confab.in-memory=true.";

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, NodeStartException cause) {
        return new FailureAnalysis(cause.getMessage(), action(cause), cause);
    }

    private String action(NodeStartException cause) {
        if (cause.mode() == NodeMode.CLIENT) {
            return CLIENT;
        }
        return findCause(cause, TimeoutException.class) != null ? WAITING : OTHER;
    }
}
