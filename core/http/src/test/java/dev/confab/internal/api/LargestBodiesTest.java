package dev.confab.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.model.Limit;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends bodies of the largest size, made of the smallest items, to a node that ends if its 256 MB of heap run out. */
@Tag("system")
@Tag("alone")
class LargestBodiesTest {
    private static final int BYTES_MAX = 16 << 20;

    /** With the objects around them, these stay within the 1,000,000 values of a body. */
    private static final int VALUES_MAX = 999_000;

    private static final Duration QUICK = Duration.ofSeconds(10);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final Items KEYS = new Items(1, i -> "'" + Integer.toString(i, 36) + "':''");
    private static final Items TEXTS = new Items(1, i -> "'" + Integer.toString(i, 36) + "'");
    private static final Items EMPTY = new Items(1, i -> i % 2 == 0 ? "{}" : "[]");
    private static final Items NESTED = new Items(50, i -> "{'a':".repeat(49) + "0" + "}".repeat(49));
    private static final Items CHANGES = new Items(4, i -> "{'namespace':'a','key':'" + i + "','value':''}");
    private static final Items CONDITIONS = new Items(4, i -> "{'namespace':'a','key':'" + i + "','version':0}");
    private static final Items RECORDS = new Items(1_001, i -> "{" + KEYS.joined(1_000) + "}");
    private static final Items NAMESPACES =
            new Items(1_002, i -> "'n" + i + "':{'values':{" + KEYS.joined(1_000) + "}}");
    private static final Items FILES = new Items(1_001, i -> "'n" + i + "':{" + KEYS.joined(1_000) + "}");

    /** Besides the bodies that all routes get, those that a route understands. A text without items ends with its filling. */
    private static final Map<String, List<Body>> OWN_BODIES = Map.ofEntries(
            own("POST /v1/client-reports"),
            own("PUT /v1/sealing/{namespace}", Body.text("{'publicKey':'*'}", "AAAA")),
            own("PATCH /v1/quotas/{namespace}", new Body("{'max':{*}}", new Items(1, i -> "'" + i + "':1"))),
            own("POST /v1/searches", Body.text("{'text':'*'}", "a ")),
            own("POST /v1/plans", new Body("{'values':{'a':{*}}}", KEYS), new Body("{'values':{*}}", FILES)),
            own("POST /v1/emergency-steps", new Body("{'namespaces':[*]}", TEXTS)),
            own("POST /v1/flag-trials/{namespace}", new Body("{'labels':{'a':[*]}}", TEXTS)),
            own("POST /v1/texts/{namespace}", new Body("{'format':'yaml','changes':{*}}", KEYS)),
            own(
                    "POST /v1/text-changes",
                    Body.text("{'format':'yaml','before':'','after':'a: [*]'}", "a,", 2_000_000),
                    Body.text("{'format':'properties','before':'','after':'*'}", "a\\n", 2_000_000)),
            own("PUT /v1/keys/{namespace}/{key}", Body.text("*", "${a}")),
            own("PUT /v1/lists/{namespace}", new Body("{'items':[*]}", TEXTS), new Body("{'records':[*]}", RECORDS)),
            own("POST /v1/transactions", new Body("{'changes':[*]}", CHANGES), new Body("{'order':{'a':[*]}}", TEXTS)),
            own(
                    "POST /v1/proposals/{namespace}",
                    new Body("{'text':'','conditions':[*]}", CONDITIONS),
                    Body.text("{'text':'[*0]'}", "{},", 1_000_000)),
            own("PATCH /v1/namespaces", new Body("{'namespaces':{*}}", NAMESPACES)),
            own("PUT /v1/namespaces/{namespace}", new Body("{'values':{*}}", KEYS)),
            own("PATCH /v1/namespaces/{namespace}", new Body("{'unknown':[*]}", EMPTY), Body.text("{'values':*", "[")),
            own("POST /v1/rollbacks/{namespace}", new Body("{'to':'1','keys':[*]}", TEXTS)),
            own(
                    "PUT /v1/schemas/{namespace}",
                    new Body("{'rules':{*}}", new Items(1, i -> "'" + i + "':'max-length=1'"))),
            own("PATCH /v1/schemas/{namespace}", new Body("{'rules':{*}}", new Items(1, i -> "'" + i + "':null"))),
            own("PUT /v1/descriptions/{namespace}", Body.text("{'text':'*'}", "a ")),
            own("POST /v1/rollouts", new Body("{'steps':['1'],'namespaces':{*}}", NAMESPACES)));

    @TempDir
    static Path home;

    private static int port;
    private static Process node;

    /** Parts of a list or an object, each of so many JSON values. */
    private record Items(int values, IntFunction<String> item) {
        String joined(int valuesMax) {
            StringBuilder text = new StringBuilder(item.apply(0));
            for (int i = 1; i < valuesMax / values && text.length() < BYTES_MAX - 20_000; i++) {
                text.append(',').append(item.apply(i));
            }
            return text.toString();
        }
    }

    /** The items take the place of the star. */
    private record Body(String frame, Items items) {
        static Body text(String frame, String piece) {
            return text(frame, piece, BYTES_MAX - 100);
        }

        static Body text(String frame, String piece, int chars) {
            return new Body(frame, new Items(VALUES_MAX, i -> piece.repeat(chars / piece.length())));
        }

        byte[] bytes(int valuesMax) {
            return frame.replace("*", items.joined(valuesMax))
                    .replace('\'', '"')
                    .getBytes(UTF_8);
        }
    }

    private static Map.Entry<String, List<Body>> own(String route, Body... bodies) {
        return Map.entry(route, List.of(bodies));
    }

    /** Runs the node until its input is closed. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        ConfabOptions options = ConfabOptions.builder()
                .cluster("shop")
                .listen("127.0.0.1:" + arguments[1])
                .dataDirectory(directory.resolve("data"))
                .httpApi(ServedCluster.api(directory, Integer.parseInt(arguments[2]))
                        .console()
                        .proposals("proposals"))
                .build();
        try (Confab confab = Confab.start(options)) {
            confab.map("a").put("a", "1").join();
            System.out.println("ready");
            System.in.transferTo(System.out);
        }
    }

    @BeforeAll
    static void startNode() throws IOException {
        port = FreePorts.port();
        node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargestBodiesTest.class.getName(),
                        home.toString(),
                        String.valueOf(FreePorts.port()),
                        String.valueOf(port))
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> log().lines().anyMatch("ready"::equals) || !node.isAlive());
        assertThat(node.isAlive()).as(log()).isTrue();
    }

    @AfterAll
    static void stopNode() throws InterruptedException {
        node.destroyForcibly().waitFor();
    }

    @AfterEach
    void requireThatTheNodeGoesOn() throws IOException {
        assertThat(log()).doesNotContain("OutOfMemoryError");
        assertThat(send("PUT /v1/keys/a/a", "2".getBytes(UTF_8)).join().statusCode())
                .isEqualTo(200);
    }

    @Test
    void shouldAnswerTheLargestBodiesThatARouteUnderstands() {
        assertThat(OWN_BODIES.keySet())
                .containsExactlyInAnyOrderElementsOf(Routes.ALL.stream()
                        .filter(route -> route.kind() != Route.Kind.MEMORY && route.kind() != Route.Kind.BLOCKING)
                        .map(LargestBodiesTest::line)
                        .toList());

        for (Route route : Routes.ALL) {
            for (Body body : OWN_BODIES.getOrDefault(line(route), List.of())) {
                assertThat(status(route, body.bytes(VALUES_MAX)))
                        .as("%s %s", line(route), body.frame)
                        .isLessThan(500);
            }
        }
    }

    @Test
    void shouldAnswerNestedObjectsOnEachRouteThatTakesABodyOrWrites() {
        byte[] body = new Body("{'unknown':[*]}", NESTED).bytes(VALUES_MAX);

        Routes.ALL.stream()
                .filter(route -> !route.method().equals("GET"))
                .forEach(
                        route -> assertThat(status(route, body)).as(line(route)).isLessThan(500));
    }

    @Test
    void shouldNameTheLimitOfTheCluster() {
        assertThat(send("PUT /v1/namespaces/a", new Body("{'values':{*}}", KEYS).bytes(900_000))
                        .join()
                        .body())
                .contains(Limit.NAMESPACE_KEYS + " allows at most 100000", "has 900000");
        assertThat(send("POST /v1/transactions", new Body("{'changes':[*]}", CHANGES).bytes(200_000))
                        .join()
                        .body())
                .contains(Limit.TRANSACTION_CHANGES + " allows at most 1024", "has 50000");
    }

    @Test
    void shouldSurviveManyLargeBodiesAtOnce() {
        byte[] body = new Body("{'unknown':[*]}", NESTED).bytes(300_000);
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            answers.add(send("PUT /v1/namespaces/n" + i, body));
        }

        assertThat(answers.stream().map(answer -> answer.join().statusCode())).isSubsetOf(400, 503);
    }

    @Test
    void shouldStillImportAFullNamespace() {
        byte[] body = new Body("{'values':{*}}", KEYS).bytes(100_000);

        assertThat(send("PUT /v1/namespaces/full?timeout=1m", body).join().statusCode())
                .isEqualTo(200);
    }

    private static String line(Route route) {
        return route.method() + " " + route.path();
    }

    private static int status(Route route, byte[] body) {
        List<String> query = Stream.of("name=" + "n".repeat(1_000), "key=a", "id=0123456789abcdef")
                .filter(part -> route.parameters().contains(part.substring(0, part.indexOf('='))))
                .toList();
        long began = System.nanoTime();
        int status = send(line(route).replaceAll("\\{\\w+}", "a") + "?" + String.join("&", query), body)
                .join()
                .statusCode();
        assertThat(Duration.ofNanos(System.nanoTime() - began)).as(line(route)).isLessThan(QUICK);
        return status;
    }

    private static CompletableFuture<HttpResponse<String>> send(String line, byte[] body) {
        String[] parts = line.split(" ", 2);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofByteArray(body))
                .header("Authorization", "Bearer " + ServedCluster.ADMIN)
                .timeout(Duration.ofMinutes(1))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).exceptionally(failure -> {
            throw new AssertionError("no answer to " + line.replaceAll("\\?.*", ""), failure);
        });
    }

    private static String log() throws IOException {
        return Files.readString(home.resolve("log"));
    }
}
