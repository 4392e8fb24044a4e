package dev.confab.internal.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.internal.quarkus.deployment.shop.Counts;
import dev.confab.internal.quarkus.deployment.shop.Resource;
import dev.confab.internal.quarkus.deployment.shop.Routes;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusProdModeTest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How the requests of each web stack count for the check of rollouts. The application is packaged, since only that build leaves out Quarkus REST,
 * which is on the class path of the tests. A subclass lists its stacks in a static method {@code stacks}.
 */
abstract class RequestCountContract {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int PORT = FreePorts.port();

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient control = client(HttpVersion.HTTP_1_1);
    private long[] before = {};

    /** What has been counted since the test began. */
    private record Count(long requests, long failed, long abandoned, long refused, long open) {}

    static QuarkusProdModeTest application(List<String> extensions, Class<?>... classes) {
        return new QuarkusProdModeTest()
                .setForcedDependencies(extensions.stream()
                        .map(name -> Dependency.of("io.quarkus", "quarkus-" + name, Version.getVersion()))
                        .toList())
                .withApplicationRoot(jar -> jar.addClasses(Counts.class, Routes.class, Resource.class)
                        .addClasses(classes))
                .setJVMArgs(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"))
                .setRuntimeProperties(Map.of(
                        "confab.namespace", "test/shop",
                        "confab.single", "true",
                        "confab.listen", FreePorts.address(),
                        "quarkus.http.host", "127.0.0.1",
                        "quarkus.http.port", String.valueOf(PORT)))
                .setRun(true);
    }

    /** Each of those paths with each version of HTTP. */
    static Stream<Arguments> below(String... roots) {
        return Stream.of(roots)
                .flatMap(root ->
                        Stream.of(Arguments.of(root, HttpVersion.HTTP_1_1), Arguments.of(root, HttpVersion.HTTP_2)));
    }

    @BeforeEach
    void readCounts() {
        before = counts();
    }

    @AfterEach
    void closeClients() {
        join(vertx.close());
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void shouldCountEachRequestOnceByItsStatus(String root, HttpVersion version) {
        HttpClient client = client(version);

        get(client, root + "/status/200", 200);
        awaitCount(new Count(1, 0, 0, 0, 0));
        get(client, root + "/status/403", 403);
        get(client, "/missing", 404);
        awaitCount(new Count(3, 0, 0, 2, 0));
        get(client, root + "/status/503", 503);
        get(client, root + "/throw", 500);
        awaitCount(new Count(5, 2, 0, 2, 0));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void shouldCountAnExceptionAfterTheFirstByte(String root, HttpVersion version) {
        open(client(version), root + "/break");

        awaitCount(new Count(1, 1, 0, 0, 0));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void shouldTimeARequestFromItsBeginning(String root, HttpVersion version) {
        open(client(version), root + "/hang");
        await().during(Duration.ofMillis(300)).atMost(PATIENCE).until(() -> count().equals(new Count(0, 0, 0, 0, 1)));

        get(control, "/q/release", 200);

        awaitCount(new Count(1, 0, 0, 0, 0));
        assertThat(counts()[5] - before[5]).as("answers after over 250 ms").isOne();
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void shouldCountAnAnswerAfterAHangUpAsAbandoned(String root, HttpVersion version) {
        HttpClientRequest request = open(client(version), root + "/hang");
        awaitCount(new Count(0, 0, 0, 0, 1));
        request.reset();
        await().during(Duration.ofMillis(300)).atMost(PATIENCE).until(() -> count().open() == 1);

        get(control, "/q/release", 200);

        pollUntil(new Count(1, 0, 1, 0, 0));
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void shouldCountAHangUpWithoutAnyAnswerAsAbandoned(HttpVersion version) {
        HttpClientRequest request = open(client(version), "/rest/hang");
        awaitCount(new Count(0, 0, 0, 0, 1));

        request.reset();

        pollUntil(new Count(1, 0, 1, 0, 0));
        get(control, "/q/release", 200);
    }

    @Test
    void shouldLeaveTheEndHandlersToTheApplication() {
        open(client(HttpVersion.HTTP_1_1), "/rest/hang");

        get(control, "/rest/release-at-end", 200);

        awaitCount(new Count(2, 0, 0, 0, 0));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void shouldCountAHangUpAfterTheFirstByteAsAnswered(String root, HttpVersion version) {
        HttpClientRequest request = open(client(version), root + "/download");
        join(request.response().map(HttpClientResponse::pause));
        await().during(Duration.ofMillis(200)).atMost(PATIENCE).until(() -> count().open() == 1);

        request.reset();

        await().during(Duration.ofMillis(200))
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(count()).isEqualTo(new Count(1, 0, 0, 0, 0)));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void shouldCountEventsAsAnsweredWhenTheyBegin(String root, HttpVersion version) {
        open(client(version), root + "/events");

        awaitCount(new Count(1, 0, 0, 0, 0));
    }

    @Test
    void shouldCountAWebSocketAsAnsweredWhenItOpens() {
        join(vertx.createWebSocketClient().connect(PORT, "127.0.0.1", "/socket"));

        awaitCount(new Count(1, 0, 0, 0, 0));
    }

    @Test
    void shouldCountAReroutedRequestOnceAndNoProbe() {
        get(control, "/q/health", 503);
        join(control.request(HttpMethod.GET, "/rest/status/503")
                .compose(request ->
                        request.putHeader("User-Agent", "kube-probe/1.34").send()));
        get(control, "/moved", 502);

        awaitCount(new Count(1, 1, 0, 0, 0));
    }

    @Test
    void shouldRecognizeGraphQlAndGrpc() {
        get(control, "/rest/status/200", 200);
        get(control, "/graphql", 200);
        get(control, "/query", 200);
        join(control.request(HttpMethod.GET, "/route/status/200")
                .compose(request ->
                        request.putHeader("Content-Type", "application/grpc").send()));

        awaitCount(new Count(4, 0, 0, 0, 0));
        assertThat(counts()[6] - before[6]).as("requests that hide failures").isEqualTo(3);
    }

    private HttpClient client(HttpVersion version) {
        return vertx.createHttpClient(new HttpClientOptions()
                .setDefaultHost("127.0.0.1")
                .setDefaultPort(PORT)
                .setProtocolVersion(version)
                .setHttp2ClearTextUpgrade(false));
    }

    private static HttpClientRequest open(HttpClient client, String path) {
        return join(client.request(HttpMethod.GET, path)
                .compose(request -> request.end().map(request)));
    }

    private static String get(HttpClient client, String path, int status) {
        return join(client.request(HttpMethod.GET, path)
                        .compose(request -> request.send().compose(response -> {
                            assertThat(response.statusCode()).as(path).isEqualTo(status);
                            return response.body();
                        })))
                .toString();
    }

    private void awaitCount(Count expected) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(count()).isEqualTo(expected));
    }

    /** Polls the open requests, as a trial does. */
    private void pollUntil(Count expected) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            get(control, "/q/poll", 200);
            assertThat(count()).isEqualTo(expected);
        });
    }

    private Count count() {
        long[] now = counts();
        Arrays.setAll(now, i -> now[i] - before[i]);
        return new Count(now[0], now[1], now[2], now[3], now[4]);
    }

    private long[] counts() {
        return Stream.of(
                        get(control, "/q/counts", 200).replaceAll("[^\\d,]", "").split(","))
                .mapToLong(Long::parseLong)
                .toArray();
    }

    private static <T> T join(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
