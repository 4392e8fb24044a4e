import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.gossip.transport.Tls;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** An application that has some lists of layers, until its standard input ends. Takes a seed, then the lists with commas. */
public final class Layered {

    public static void main(String[] args) throws Exception {
        Tls tls = Tls.pem(Path.of("node.pem"), Path.of("node.key"), Path.of("ca.pem"))
                .voters("localhost");
        ConfabOptions.Builder options =
                ConfabOptions.builder().node("shop-1").seeds(args[0]).tls(tls);
        try (Confab confab =
                Confab.start(options.label("application", "shop").build()).awaitReady(Duration.ofMinutes(2))) {
            List<LayeredMap> maps = Stream.of(args)
                    .skip(1)
                    .map(list -> list.split(","))
                    .map(layers -> confab.layered(layers[0].split("/")).withLayers(layers))
                    .toList();
            System.out.println("shop-1 is ready");
            System.in.readAllBytes();
            Reference.reachabilityFence(maps);
        }
    }
}
