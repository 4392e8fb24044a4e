import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.gossip.transport.Tls;
import java.nio.file.Path;
import java.time.Duration;

/** An application that reads two numbers, until its standard input ends. Takes a seed, or a URL to be a client, and then its name. */
public final class Orders {

    public static void main(String[] args) throws Exception {
        Tls tls = Tls.pem(Path.of("node.pem"), Path.of("node.key"), Path.of("ca.pem")).voters("localhost");
        ConfabOptions.Builder options = ConfabOptions.builder().node(args.length > 1 ? args[1] : "orders-1");
        if (args[0].startsWith("http:")) {
            options.client(ClientOptions.of(args[0], "prod/acme/orders").tokenFile(Path.of("token")).rollouts());
        } else {
            options.seeds(args[0]).tls(tls);
        }
        options.label("application", "orders").label("zone", "<img src=x>");
        try (Confab confab = Confab.start(options.build()).awaitReady(Duration.ofMinutes(2))) {
            for (String key : new String[] {"pool.size", "retries"}) {
                confab.layered("prod", "acme", "orders").setting(key, Integer.class, 1).onChange((before, now) -> {});
            }
            System.out.println(confab.status().node() + " is ready");
            System.in.readAllBytes();
        }
    }
}
