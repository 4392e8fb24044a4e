package dev.confab.internal.statuspage;

import dev.confab.internal.http.CodecDependency;
import dev.confab.internal.node.Node;
import org.jspecify.annotations.Nullable;

/** The status page of a node, or nothing if the node has none. Thread-safe. */
public final class StatusPage implements AutoCloseable {

    /** Null without a page; Netty's HTTP codec is then never loaded. */
    private final @Nullable PageServer server;

    private StatusPage(@Nullable PageServer server) {
        this.server = server;
    }

    /**
     * Takes the port; requests wait until {@link #show}.
     *
     * @param options null for no page
     * @throws java.io.UncheckedIOException if the port is in use or the address is not one of this machine
     * @throws IllegalStateException if {@code netty-codec-http} is missing
     */
    public static StatusPage listen(@Nullable PageOptions options) {
        if (options == null) {
            return new StatusPage(null);
        }
        CodecDependency.require("statusPage(...)");
        return new StatusPage(PageServer.bind(options));
    }

    /** Answers requests from now on. */
    public void show(Node node, StartCheck startCheck) {
        if (server != null) {
            server.serve(node, startCheck);
        }
    }

    /** Frees the port and ends all connections at once. Idempotent. */
    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
