package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Durability;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.NodeAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A cluster of one voter with the HTTP API, and the options of its clients. Closes all that it has started. */
final class SingleVoter implements AutoCloseable {

    static final String TOKEN = "t".repeat(32);

    final String seed = "127.0.0.1:" + FreePorts.port();
    final String address = "127.0.0.1:" + FreePorts.port();

    /** The token that the nodes accept. */
    final Path acceptedToken;

    /** The token that the clients send. */
    final Path sentToken;

    private final Path home;
    private final List<Confab> started = new ArrayList<>();

    SingleVoter(Path home) throws IOException {
        this.home = home;
        this.acceptedToken = Files.writeString(home.resolve("accepted"), TOKEN);
        this.sentToken = Files.writeString(home.resolve("sent"), TOKEN + "\n");
    }

    /** For a node that serves the API at that address. */
    ConfabOptions.Builder node(String name, String apiAddress) {
        return ConfabOptions.builder()
                .node(name)
                .seeds(seed)
                .writeDeadline(PATIENCE)
                .httpApi(api(apiAddress));
    }

    HttpApi api(String apiAddress) {
        return HttpApi.on(apiAddress).token("orders", acceptedToken, Right.READ, "*");
    }

    ConfabOptions.Builder voter(String directory) {
        return node("voter", address)
                .listen(seed)
                .dataDirectory(home.resolve(directory))
                .durability(Durability.PROCESS);
    }

    ClientOptions orders(String apiAddress) {
        return ClientOptions.of("http://" + apiAddress, "prod/orders").tokenFile(sentToken);
    }

    ConfabOptions.Builder client() {
        return ConfabOptions.builder().node("orders").client(orders(address));
    }

    /** Does not wait. */
    Confab launch(ConfabOptions.Builder options) {
        Confab confab = Confab.start(options.build());
        started.add(0, confab);
        return confab;
    }

    Confab start(ConfabOptions.Builder options) {
        return launch(options).awaitReady(PATIENCE);
    }

    static Instance instanceOf(Confab confab) {
        return NodeAccess.CONFAB.get().instance(confab);
    }

    /** Keeps the loop busy until the returned future is completed. */
    static CompletableFuture<Void> stall(Confab confab) {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        instanceOf(confab).threads().loop().execute(() -> {
            stalled.complete(null);
            resumed.join();
        });
        await().until(stalled::isDone);
        return resumed;
    }

    @Override
    public void close() {
        started.forEach(Confab::close);
    }
}
