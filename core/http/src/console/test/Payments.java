import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import java.nio.file.Path;
import java.time.Duration;

/** A client that reads a boolean flag, until its standard input ends. Takes a URL. */
public final class Payments {

    public static void main(String[] args) throws Exception {
        ClientOptions client = ClientOptions.of(args[0], "prod/acme/web").tokenFile(Path.of("token"));
        ConfabOptions options = ConfabOptions.builder().node("web-1").client(client).build();
        try (Confab confab = Confab.start(options).awaitReady(Duration.ofMinutes(2));
                var flag = confab.layered("prod", "acme", "web").flag("card", Boolean.class, true)) {
            System.out.println("web-1 is ready");
            System.in.readAllBytes();
        }
    }
}
