package dev.confab.internal.servers;

import dev.confab.Confab;
import dev.confab.internal.api.ApiServer;
import dev.confab.internal.frontend.ApiOptions;
import dev.confab.internal.frontend.FrontEnds;
import dev.confab.internal.frontend.PageOptions;
import dev.confab.internal.frontend.StartCheck;
import dev.confab.internal.node.Node;
import dev.confab.internal.statuspage.PageServer;
import org.jspecify.annotations.Nullable;

/** The servers of a node's status page and HTTP API, each on a port of its own. Started by one thread, closed by any. */
public final class HttpFrontEnds implements FrontEnds {

    private volatile @Nullable PageServer pageServer;
    private volatile @Nullable ApiServer apiServer;

    @Override
    public void listen(@Nullable PageOptions page, @Nullable ApiOptions api) {
        if (page != null) {
            requireCodec("statusPage(...)");
            pageServer = PageServer.bind(page);
        }
        if (api != null) {
            requireCodec("httpApi(...)");
            apiServer = ApiServer.listen(api);
        }
    }

    /** Says what is missing before a class that needs Netty's HTTP codec is loaded. */
    private static void requireCodec(String option) {
        try {
            Class.forName("io.netty.handler.codec.http.HttpServerCodec");
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalStateException(
                    option
                            + " needs io.netty:netty-codec-http, which cannot be loaded; add that jar, in the version of the other Netty jars",
                    e);
        }
    }

    @Override
    public void serve(Confab confab, Node node, StartCheck startCheck) {
        if (pageServer != null) {
            pageServer.serve(node, startCheck);
        }
        if (apiServer != null) {
            apiServer.serve(confab, node);
        }
    }

    @Override
    public void close() {
        if (pageServer != null) {
            pageServer.close();
        }
        if (apiServer != null) {
            apiServer.close();
        }
    }
}
