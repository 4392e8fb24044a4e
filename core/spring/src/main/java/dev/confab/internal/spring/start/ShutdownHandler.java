package dev.confab.internal.spring.start;

import dev.confab.Confab;
import dev.confab.internal.node.NodeAccess;
import org.springframework.boot.SpringApplication;

/**
 * Closes a node on SIGTERM while its application starts, when no context would do so in time: there is none during the wait for the
 * cluster, and Spring first finishes a refresh, which may outlast the pod's grace period. A started application keeps its node until its
 * requests have ended and its beans are destroyed. Thread-safe.
 */
final class ShutdownHandler {

    private final Confab confab;
    private final Thread hook = new Thread(this::closeIfStarting, "confab-shutdown");

    /** Spring Boot runs it after it has closed all contexts; it keeps the log open until the node is closed. */
    private final Runnable last;

    ShutdownHandler(Confab confab) {
        this.confab = confab;
        this.last = confab::close;
    }

    /** If the shutdown has already begun, closes the node at once. */
    void add() {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            SpringApplication.getShutdownHandlers().add(last);
        } catch (IllegalStateException e) {
            confab.close();
        }
    }

    void remove() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            SpringApplication.getShutdownHandlers().remove(last);
        } catch (IllegalStateException e) {
            // the JVM shuts down; closing a node twice does no harm
        }
    }

    private void closeIfStarting() {
        if (!NodeAccess.CONFAB.get().instance(confab).reads().beans().isStarted()) {
            confab.close();
        }
    }
}
