package dev.confab.nativetest.voter;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Right;
import dev.confab.gossip.transport.Tls;
import dev.confab.http.HttpApi;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A voter with TLS, the HTTP API, tokens and backups. It answers each line of its input with one line, and closes at the end of it. */
public final class Voter {

    /** The name in the one certificate of all nodes. */
    public static final String CERTIFICATE_NAME = "localhost";

    public static final String ISSUER = "https://login.acme.example";

    /** The top layer of the application that may read as a client. */
    public static final String SECRETS = "prod/shop/secrets";

    private Voter() {}

    /** Takes the arguments of {@link #options}. */
    public static void main(String[] arguments) throws IOException {
        try (Confab confab = Confab.start(options(List.of(arguments))).awaitReady(Duration.ofMinutes(2))) {
            Commands commands = new Commands(confab);
            System.out.println("ready");
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                System.out.println(commands.answer(line).replace('\n', ' '));
            }
        }
    }

    /** Takes the directory of all files, the name, the address, that of the API, that of the status page, and the seeds. */
    public static ConfabOptions options(List<String> arguments) {
        Path home = Path.of(arguments.get(0));
        Path certificate = home.resolve("node.pem");
        Path key = home.resolve("node.key");
        return ConfabOptions.builder()
                .node(arguments.get(1))
                .listen(arguments.get(2))
                .seeds(arguments.subList(5, arguments.size()))
                .dataDirectory(home.resolve(arguments.get(1)))
                .backups(home.resolve("backups"))
                .writeDeadline(Duration.ofSeconds(30))
                .tls(Tls.pem(certificate, key, home.resolve("authority.pem")).voters(CERTIFICATE_NAME))
                .tokens(ISSUER, "confab", home.resolve("keys.json"))
                .httpApi(HttpApi.on(arguments.get(3))
                        .tls(certificate, key)
                        .console(ISSUER, "console", "openid")
                        .token("writer", home.resolve("writer.token"), Right.SCHEMA, "*")
                        .layersToken("shop", home.resolve("shop.token"), SECRETS))
                .statusPage(arguments.get(4))
                .build();
    }
}
