package dev.confab.benchmarks;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An application of {@link ClientCosts} in a JVM of its own. Prints how many keys it has once it listens, and then for each change how many
 * nanoseconds it took.
 */
final class ClientApplication {

    static final String NAMESPACE = "prod/orders";
    static final int KEYS = 200;

    private ClientApplication() {}

    /** Takes a URL for a client or a seed for a follower, and the directory of token and certificate. */
    public static void main(String[] arguments) throws IOException {
        String address = arguments[0];
        Path home = Path.of(arguments[1]);
        ConfabOptions.Builder options =
                ConfabOptions.builder().node("orders-" + ProcessHandle.current().pid());
        if (address.contains("://")) {
            ClientOptions client = ClientOptions.of(address, NAMESPACE).tokenFile(home.resolve("token"));
            options.client(address.startsWith("https") ? client.authority(home.resolve("api.crt")) : client);
        } else {
            options.seeds(address).historyOnDemand(true);
        }
        try (Confab confab = Confab.start(options.build()).awaitReady(Duration.ofMinutes(2))) {
            LayeredMap values = confab.layered(NAMESPACE.split("/", -1));
            values.listen(Watch.namespace(), event -> {
                long heardNanos = System.nanoTime();
                System.out.println(heardNanos
                        - Long.parseLong(event.changes().get(0).newValue().orElseThrow()));
            });
            System.out.println(values.size());
            System.in.readAllBytes();
        }
    }
}
