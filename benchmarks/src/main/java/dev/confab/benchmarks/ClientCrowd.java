package dev.confab.benchmarks;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLHandshakeException;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingStream;

/**
 * The clients of {@link ReturningClients}, in one JVM. Answers the lines {@code handshakes} and {@code timeouts} with their number since
 * the last such line, and any other line once all clients have it as their value. The flight recorder counts, so any release will do.
 */
final class ClientCrowd {

    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    /** The recorder passes on its events each second. */
    private static final long FLUSH_MILLIS = 3_000;

    private ClientCrowd() {}

    /** Takes the directory of token and certificate, the API's address, and the number of clients. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path home = Path.of(arguments[0]);
        ClientOptions options = ClientOptions.of("https://" + arguments[1], "prod")
                .tokenFile(home.resolve("token"))
                .authority(home.resolve("api.crt"));
        AtomicInteger handshakes = new AtomicInteger();
        AtomicInteger timeouts = new AtomicInteger();
        try (RecordingStream events = new RecordingStream()) {
            events.enable("jdk.TLSHandshake");
            events.enable("jdk.JavaExceptionThrow").withStackTrace();
            events.onEvent("jdk.TLSHandshake", event -> handshakes.incrementAndGet());
            events.onEvent("jdk.JavaExceptionThrow", event -> timeouts.addAndGet(isTimeout(event) ? 1 : 0));
            events.startAsync();
            List<Confab> clients = IntStream.range(0, Integer.parseInt(arguments[2]))
                    .mapToObj(i -> Confab.start(ConfabOptions.builder()
                            .node("orders-" + i)
                            .client(options)
                            .build()))
                    .toList();
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                System.out.println(
                        switch (line) {
                            case "handshakes" -> take(handshakes);
                            case "timeouts" -> take(timeouts);
                            default -> await(clients, line);
                        });
            }
        }
    }

    /** Counts a handshake that the node has given up too, but not the JDK's check of an idle connection. */
    private static boolean isTimeout(RecordedEvent event) {
        String thrown = event.getClass("thrownClass").getName();
        return thrown.equals(SSLHandshakeException.class.getName())
                || (thrown.equals(SocketTimeoutException.class.getName())
                        && !isIn(event, "available")
                        && !isIn(event, "getChainedException"));
    }

    private static boolean isIn(RecordedEvent event, String method) {
        return event.getStackTrace().getFrames().stream()
                .anyMatch(frame -> frame.getMethod().getName().equals(method));
    }

    private static String take(AtomicInteger counter) throws InterruptedException {
        Thread.sleep(FLUSH_MILLIS);
        return Integer.toString(counter.getAndSet(0));
    }

    private static String await(List<Confab> clients, String value) throws InterruptedException {
        long beginNanos = System.nanoTime();
        for (Confab client : clients) {
            while (!client.awaitReady(WAIT_MAX).map("prod").get("a", "").equals(value)) {
                if (System.nanoTime() - beginNanos > WAIT_MAX.toNanos()) {
                    throw new IllegalStateException(
                            "a client lacks the value: " + client.status().problem());
                }
                Thread.sleep(50);
            }
        }
        return value;
    }
}
