package dev.confab.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.json.Json;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Against a stand-in for the old server, which has {@code application.yml} and a file for each application. */
@Tag("slow")
final class MigrateCommandTest {

    private static final TestSealKey KEY = TestSealKey.generate();

    @TempDir
    Path home;

    private final Map<String, Map<String, Object>> files = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private volatile int status = 200;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        environment.put("HOME", home.toString());
        files.put("application", Json.object("timeout", "1s", "hosts[0]", "a", "hosts[1]", "b"));
        files.put("orders", Json.object("timeout", "1s", "hosts[0]", "x", "mock", false));
        files.put("billing", Json.object("retries", 3));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void shouldShareWhatAllGetAndKeepWhatAnApplicationSetsItself() {
        Ended ended = move("orders,billing,ordres");

        assertThat(written()).containsOnlyKeys("prod", "prod/orders", "prod/billing");
        assertThat(written().get("prod"))
                .containsExactly(entry("timeout", "1s"), entry("hosts[0]", "a"), entry("hosts[1]", "b"));
        assertThat(written().get("prod/orders"))
                .containsExactly(entry("timeout", "1s"), entry("hosts[0]", "x"), entry("mock", "false"));
        assertThat(ended.err()).containsOnlyOnce("no source of its own").contains("ordres");
        assertThat(ended.out()).contains("export --all", "confab.namespace=prod/orders confab.exact-values=true");
    }

    @Test
    void shouldLeaveTheFirstApplicationsAloneWhenOthersFollow() {
        move("orders");
        var first = written();
        files.put("application", Json.object("hosts[0]", "a"));

        assertThat(move("billing,orders").err()).contains("prod/orders already");
        assertThat(written()).isEqualTo(first);
        Ended ended = move("billing");

        assertThat(written()).containsAllEntriesOf(first);
        assertThat(written().get("prod/billing")).containsOnlyKeys("retries", "hosts[0]");
        assertThat(ended.out()).containsSubsequence("the old server does not", "billing: timeout");
    }

    @Test
    void shouldAddNoSharedFileBelowApplicationsThatHaveNone() throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("out/prod")).resolve("mail.yml"), "a: b");

        move("billing");

        assertThat(written()).containsOnlyKeys("prod/mail", "prod/billing");
        assertThat(written().get("prod/billing")).containsKey("timeout");
    }

    @Test
    void shouldWriteNoSecretUnlessTold() {
        files.put("application", Json.object("db.password", "s3cret"));
        files.put("orders", Json.object("db.password", "${FROM_ENV}"));

        Ended ended = move("orders");

        assertThat(ended.exitCode()).isOne();
        assertThat(ended.err()).contains("db.password", "--public-key");
        assertThat(home.resolve("out")).doesNotExist();
        assertThat(move("orders", "--plain-secrets").out()).contains("in the clear");
    }

    @Test
    void shouldSealOnlyTheSecrets() throws IOException {
        files.put(
                "application",
                Json.object("db.password", "s3cret", "mail.password", "${MAIL}", "allow-credentials", true));
        files.put(
                "orders",
                Json.object(
                        "a",
                        "amqp://u:s3cret@h",
                        "b",
                        "amqp://u:${base}@${host}",
                        "base",
                        "s3cret",
                        "host",
                        "h",
                        "token",
                        "${T:s3cret}",
                        "users[0].name",
                        "ann",
                        "users[0].pin",
                        "s3cret"));

        assertThat(move("orders", publicKey(), "--secret=pni").err()).contains("matches no key");
        move("orders", publicKey(), "--secret=users[*].pin");

        assertThat(written().get("prod/orders/secrets"))
                .containsOnlyKeys("a", "base", "token", "users[0].name", "users[0].pin", "db.password");
        for (Path file : ConfigDirectory.files(home.resolve("out"))) {
            assertThat(file).content().doesNotContain("s3cret");
            if (!OS.WINDOWS.isCurrentOs()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void shouldFollowReferencesToSecrets() {
        files.put(
                "application",
                Json.object("password", "${first}", "first", "${second}", "second", "s3cret", "common", "s3cret"));
        files.put(
                "orders",
                Json.object(
                        "password",
                        "",
                        "addresses",
                        "h:1,u:s3cret@h:2",
                        "z",
                        "${DB_PASSWORD:s3cret}",
                        "url",
                        "http://${h:${i}}:80",
                        "h",
                        "x"));
        files.put("billing", Json.object("token", "${common}"));

        move("orders", publicKey());

        assertThat(written().get("prod/orders/secrets")).containsOnlyKeys("second", "addresses", "z");
        assertThat(move("billing", publicKey()).out()).containsSubsequence("in the clear", "prod: common");
    }

    @Test
    void shouldNameWhatDependsOnTheOldClientOrOnASpelling() {
        files.put(
                "application",
                Json.object(
                        "spring.config.activate.on-profile", "prod", "url", "a", "maxSize", "1", "size", "${maxSize}"));
        files.put("orders", Json.object("url", "b", "max-size", "2", "rules[/oauth/token]", "anybody"));

        assertThat(move("orders").out())
                .containsSubsequence("spring.config.import", "url\n", "Another spelling", "orders: maxSize, size\n");
    }

    @Test
    void shouldStopAtWhatTheServerHasNotDecrypted() {
        files.put("orders", Json.object("invalid.pin", "<n/a>", "code", "{cipher}s3cret", "invalid.message", "Wrong"));

        assertThat(move("orders", "--plain-secrets").err()).contains("orders: code, invalid.pin\n");
        assertThat(home.resolve("out")).doesNotExist();
    }

    @Test
    void shouldNameWhatDoesNotWorkFromConfab() {
        files.put(
                "orders",
                Json.object(
                        "logging.file.name",
                        "a",
                        "spring.profiles.include",
                        "b",
                        "sum",
                        "#{1}",
                        "price",
                        "$${a}",
                        "text",
                        "\\${a}"));

        assertThat(move("orders").out())
                .contains(": logging.file.name", ": spring.profiles.include", ": sum", ": price", ": text")
                .contains("confab.configure-logging=true");
    }

    @Test
    void shouldSendOnlyTheOldServersLoginAndFollowNoRedirect() throws IOException {
        environment.put("CONFAB_TOKEN", "of-the-cluster");
        Path password = Files.writeString(home.resolve("password"), "s3cret\r\n", UTF_16);
        status = 302;

        move("orders");
        move("orders", "--from-token-file=" + password);
        Ended ended = move("orders", "--label=feature/x", "--from-user=ann", "--from-password-file=" + password);

        assertThat(requests)
                .containsExactly(
                        "/orders/prod null",
                        "/orders/prod Bearer s3cret",
                        "/orders/prod/feature(_)x Basic YW5uOnMzY3JldA==");
        assertThat(ended.err()).contains("status 302");
        assertThat(run("migrate", "http://ann:s3cret@127.0.0.1:1", "--applications=a", "--to=prod", "--check")
                        .err())
                .contains("--from-user");
    }

    @Test
    void shouldCheckTheClusterThatItsCommandsHaveFilled() throws IOException {
        files.put("orders", Json.object("rules[/b]", "1", "rules[/a]", "2", "password", "s3cret"));
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(1)) {
            environment.putAll(nodes.urlEnvironment());
            assertThat(migrate("orders", "--check").exitCode()).isOne();
            assertThat(move("orders,billing", publicKey()).out()).contains("confab sealing set prod/orders/secrets");
            run("plan", home.resolve("out").toString(), "--in=prod", "--out=" + home.resolve("plan"));
            assertThat(run("apply", home.resolve("plan").toString()).exitCode()).isZero();
            assertThat(migrate("orders", "--check").out()).contains("as ciphertext");
            nodes.all()
                    .get(0)
                    .sealing("prod/orders/secrets")
                    .to(KEY.publicKey())
                    .join();
            String key = "--key-file=" + KEY.writePrivate(home.resolve("a.key"));

            assertThat(migrate("orders,billing", "--check", key)).isEqualTo(new Ended(0, "no difference found\n", ""));
            assertThat(migrate("orders", "--check").out())
                    .contains("no difference", "not compared", "orders: password");

            assertThat(migrate(
                                    "orders",
                                    "--check",
                                    "--key-file=" + TestSealKey.generate().writePrivate(home.resolve("b.key")))
                            .exitCode())
                    .isOne();
            run("put", "prod/billing", "new", "3", "--for=1h");
            assertThat(migrate("billing", "--check").out()).containsSubsequence("billing: new", "temporary");

            files.put("orders", Json.object("rules[/a]", "2", "rules[/b]", "1", "password", "new s3cret"));
            Ended changed = migrate("orders", "--check", key);
            assertThat(changed.exitCode()).isOne();
            assertThat(changed.out())
                    .containsSubsequence("another value", "orders: password", "another order", "orders: rules");
            assertThat(requests).allMatch(request -> request.endsWith(" null"));
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        requests.add(
                exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
        String name = exchange.getRequestURI().getPath().split("/", -1)[1];
        var sources = Stream.of(name, "application")
                .distinct()
                .filter(files::containsKey)
                .map(file -> Json.object("name", "file:/repo/" + file + ".yml", "source", files.get(file)))
                .toList();
        byte[] body = Json.write(Json.object("name", name, "propertySources", sources))
                .getBytes(UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String publicKey() {
        return "--public-key=" + KEY.writePublic(home.resolve("a.pub"));
    }

    private Map<String, Map<String, String>> written() {
        return ConfigDirectory.read(home.resolve("out"), null, List.of(), warning -> {})
                .values();
    }

    private Ended move(String applications, String... more) {
        return migrate(
                applications,
                Stream.concat(Stream.of("--out=" + home.resolve("out")), Stream.of(more))
                        .toArray(String[]::new));
    }

    private Ended migrate(String applications, String... more) {
        Stream<String> first = Stream.of(
                "migrate",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "--applications=" + applications,
                "--profiles=prod",
                "--to=prod");
        return run(Stream.concat(first, Stream.of(more)).toArray(String[]::new));
    }

    private Ended run(String... arguments) {
        Ended ended = ShopCluster.run("", false, environment, arguments);
        assertThat(ended.out() + ended.err()).doesNotContain("s3cret");
        return ended;
    }
}
