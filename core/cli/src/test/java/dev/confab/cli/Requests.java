package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.testing.Sleep;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Sends HTTP requests to ports on loopback until it is closed, and collects the distinct answers. Thread-safe. */
final class Requests implements AutoCloseable {
    private final Set<String> answers = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> end;
    private volatile boolean isClosed;

    Requests(List<Integer> ports) {
        end = CompletableFuture.runAsync(() -> send(ports), task -> new Thread(task).start());
    }

    private void send(List<Integer> ports) {
        while (!isClosed) {
            ports.forEach(port -> answers.add(get(port, "/")));
            Sleep.atLeast(Duration.ofMillis(5));
        }
    }

    /** Returns the body or the exception. Without the retry of an HTTP client, which would hide a failure. */
    static String get(int port, String path) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\nHost: edge\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8).replaceFirst("(?s).*\r\n\r\n", "");
        } catch (IOException e) {
            return e.toString();
        }
    }

    Set<String> answers() {
        return Set.copyOf(answers);
    }

    @Override
    public void close() {
        isClosed = true;
        end.join();
    }
}
