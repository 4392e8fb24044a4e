package dev.confab.examples.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.fixtures.FreePorts;
import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.rollout.CountedRequest;
import dev.confab.internal.rollout.RequestLog;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.transport.RequestReplyReceiverContext;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;

/** Which requests of Spring MVC and WebFlux count for the check of rollouts, and which as server errors. */
final class RequestCheckIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final List<Long> ANSWERED = List.of(1L, 0L);
    private static final List<Long> FAILED = List.of(1L, 1L);
    private static final List<Long> NOT_COUNTED = List.of(0L, 0L);

    private final List<Integer> ports = FreePorts.ports(2);
    private final Set<Observation.Context> running = ConcurrentHashMap.newKeySet();
    private ConfigurableApplicationContext context;
    private volatile CountedRequest last;

    @EnableAutoConfiguration
    @RestController
    static class Shop {

        @GetMapping("/status/{code}")
        ResponseEntity<String> status(@PathVariable int code) {
            return ResponseEntity.status(code).body("text");
        }

        @GetMapping("/throw/{kind}")
        String fail(@PathVariable String kind) throws Exception {
            throw switch (kind) {
                case "handled" -> new ArithmeticException();
                case "conflict" -> new ResponseStatusException(HttpStatus.CONFLICT);
                default -> new IllegalStateException("no database");
            };
        }

        @GetMapping("/later")
        CompletableFuture<String> failLater() {
            return CompletableFuture.supplyAsync(() -> {
                throw new IllegalStateException("no database");
            });
        }

        @GetMapping("/never")
        CompletableFuture<String> never() {
            return new CompletableFuture<>();
        }

        @GetMapping(path = "/endless", produces = "text/event-stream")
        Flux<String> endless() {
            return ticks();
        }

        @GetMapping(path = "/broken", produces = "text/event-stream")
        Flux<String> broken() {
            return ticks().take(3).concatWith(Flux.error(new IllegalStateException("no database")));
        }

        @ExceptionHandler
        String apologize(ArithmeticException e) {
            return "sorry";
        }

        private static Flux<String> ticks() {
            return Flux.interval(Duration.ofMillis(50)).onBackpressureDrop().map(String::valueOf);
        }
    }

    @AfterEach
    void stop() {
        context.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    void shouldCountEachRequestOfTheApplicationOnce(String stack) throws Exception {
        start(stack, "--management.endpoints.web.base-path=/", "--spring.graphql.http.path=/status/201");

        assertThat(countOf("/status/200", 200)).isEqualTo(ANSWERED);
        assertThat(countOf("/missing", 404)).isEqualTo(ANSWERED);
        assertThat(countOf("/throw/conflict", 409)).isEqualTo(ANSWERED);
        assertThat(countOf("/throw/handled", 200)).isEqualTo(ANSWERED);
        assertThat(countOf("/status/503", 503)).isEqualTo(FAILED);
        assertThat(countOf("/throw/unhandled", 500)).isEqualTo(FAILED);
        assertThat(countOf("/later", 500)).isEqualTo(FAILED);
        assertThat(countOf("/broken", 200)).isEqualTo(FAILED);
        assertThat(countOf("/health", 200)).isEqualTo(NOT_COUNTED);
        assertThat(countOf("/livez", 200)).isEqualTo(NOT_COUNTED);
        assertThat(countOf(ports.get(0), "/status/503", "kube-probe/1.34", 503)).isEqualTo(NOT_COUNTED);

        assertThat(hidesFailures("/status/200", "Accept: application/json", 200))
                .isFalse();
        assertThat(hidesFailures("/status/201", "Accept: application/json", 201))
                .isTrue();
        assertThat(hidesFailures("/api/graphql/", "Accept: application/json", 404))
                .isTrue();
        assertThat(hidesFailures("/status/200", "Accept: application/graphql-response+json, */*", 200))
                .isTrue();
        assertThat(hidesFailures("/status/200", "Content-Type: application/grpc", 200))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    void shouldNotCountActuatorOnAPortOfItsOwn(String stack) throws Exception {
        start(stack, "--management.server.port=" + ports.get(1), "--management.server.address=127.0.0.1");

        assertThat(countOf(ports.get(1), "/actuator", "curl", 200)).isEqualTo(NOT_COUNTED);
        assertThat(countOf(ports.get(1), "/actuator/health", "curl", 200)).isEqualTo(NOT_COUNTED);
        assertThat(countOf("/readyz", 200)).isEqualTo(NOT_COUNTED);
        assertThat(countOf("/status/500", 500)).isEqualTo(FAILED);
    }

    /** Not with WebFlux: on Tomcat it sometimes never stops this observation, or reports the disconnect for the next request. */
    @Test
    void shouldNotTakeADisconnectForAServerError() throws Exception {
        start("servlet");

        assertThat(countOf("/endless", 200)).isEqualTo(ANSWERED);
    }

    @Test
    void shouldCountARequestOnceThatTimesOut() throws Exception {
        start("servlet", "--spring.mvc.async.request-timeout=100ms");

        countOf("/never", 503);

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(total()).isEqualTo(FAILED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    void shouldKeepAHangingRequestOpenAndSettleAStream(String stack) throws Exception {
        start(stack, "--spring.mvc.async.request-timeout=10m", "--server.shutdown=immediate");
        try (Socket hanging = new Socket("127.0.0.1", ports.get(0));
                Socket streaming = new Socket("127.0.0.1", ports.get(0))) {
            send(hanging, "/never", "curl");
            send(streaming, "/endless", "curl");

            // Each other request polls the open ones.
            await().atMost(PATIENCE).ignoreExceptions().until(() -> {
                URI.create("http://127.0.0.1:" + ports.get(0) + "/status/200")
                        .toURL()
                        .openStream()
                        .close();
                return call(log(), "hasStreamed").equals(true);
            });

            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat((Collection<?>) call(log(), "open")).hasSize(1));
        }
    }

    @Test
    void shouldCountNothingIfTheCheckIsOff() throws Exception {
        start("servlet", "--confab.rollout-error-rise=off");

        assertThat(countOf("/status/500", 500)).isEqualTo(NOT_COUNTED);
    }

    private void start(String stack, String... arguments) {
        Stream<String> usual = Stream.of(
                "--spring.config.name=none",
                "--spring.main.web-application-type=" + stack,
                "--confab.namespace=prod/shop",
                "--confab.in-memory=true",
                "--management.endpoint.health.probes.enabled=true",
                "--management.endpoint.health.probes.add-additional-paths=true",
                "--server.address=127.0.0.1",
                "--server.port=" + ports.get(0));
        SpringApplication application = new SpringApplication(Shop.class);
        application.addInitializers(own -> own.getBeanFactory().registerSingleton("running", new Running()));
        context = application.run(Stream.concat(usual, Stream.of(arguments)).toArray(String[]::new));
    }

    private boolean hidesFailures(String path, String header, int status) throws Exception {
        assertThat(countOf(ports.get(0), path, "curl\r\n" + header, status)).isEqualTo(ANSWERED);
        return (Boolean) call(last, "hidesFailures");
    }

    private List<Long> countOf(String path, int status) throws Exception {
        return countOf(ports.get(0), path, "curl", status);
    }

    /** Returns how many requests and server errors one request adds. The client hangs up on the endless answer. */
    private List<Long> countOf(int port, String path, String userAgent, int status) throws Exception {
        List<Long> before = total();
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            send(socket, path, userAgent);
            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(StandardCharsets.US_ASCII)
                    .as(path)
                    .endsWith(" " + status);
            if (!path.equals("/endless")) {
                socket.getInputStream().readAllBytes();
            }
        }
        await().atMost(PATIENCE).until(running::isEmpty);
        List<Long> after = total();
        return List.of(after.get(0) - before.get(0), after.get(1) - before.get(1));
    }

    private static void send(Socket socket, String path, String userAgent) throws IOException {
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nUser-Agent: " + userAgent
                                + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
    }

    private RequestLog log() {
        return new RequestCheck(0.05).start(context.getBean(Confab.class));
    }

    private List<Long> total() throws ReflectiveOperationException {
        Object total = call(log(), "total");
        return List.of((Long) call(total, "requests"), (Long) call(total, "errors"));
    }

    private static Object call(Object target, String name) throws ReflectiveOperationException {
        Method method = target.getClass().getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(target);
    }

    /** A response can arrive before its observation stops. The first handler is the last one that is told of that. */
    private final class Running implements ObservationHandler<Observation.Context>, Ordered {

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public boolean supportsContext(Observation.Context observation) {
            return observation instanceof RequestReplyReceiverContext;
        }

        @Override
        public void onStart(Observation.Context observation) {
            running.add(observation);
        }

        @Override
        public void onStop(Observation.Context observation) {
            last = observation.get(CountedRequest.class);
            running.remove(observation);
        }
    }
}
