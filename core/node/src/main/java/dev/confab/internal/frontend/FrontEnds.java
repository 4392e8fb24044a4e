package dev.confab.internal.frontend;

import dev.confab.Confab;
import dev.confab.internal.node.Node;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** The status page and the HTTP API of one node. They depend on the node, so it finds them as a service. */
public interface FrontEnds extends AutoCloseable {

    /** Returns a new instance, which does not listen yet. */
    static FrontEnds load() {
        return ServiceLoader.load(FrontEnds.class, FrontEnds.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the status page and the HTTP API need META-INF/services/"
                        + FrontEnds.class.getName() + " of confab-core, which is missing; if you repackage that jar,"
                        + " keep its service files, for example with Maven Shade's ServicesResourceTransformer"));
    }

    /**
     * Takes the ports of those that have options; requests wait until {@link #serve}. Close this instance if that fails.
     *
     * @throws java.io.UncheckedIOException if a port is in use, or an address is not one of this machine
     * @throws IllegalStateException if {@code netty-codec-http} is missing
     */
    void listen(@Nullable PageOptions page, @Nullable ApiOptions api);

    /** Answers requests from now on. */
    void serve(Confab confab, Node node, StartCheck startCheck);

    /** Frees the ports. Idempotent. */
    @Override
    void close();
}
