package dev.confab.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Plain requests to a status page on loopback, with any header: clients of the JDK do not let one choose the host. */
public final class Http {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final int port;

    public Http(int port) {
        this.port = port;
    }

    /** Returns the whole answer, headers first. */
    public String get(String path, String... headers) throws IOException {
        return send("GET", path, headers);
    }

    public String send(String method, String path, String... headers) throws IOException {
        String host = String.join("", headers).contains("Host:") ? "" : "Host: 127.0.0.1:" + port + "\r\n";
        String more = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
        try (Socket socket = open()) {
            write(socket, method + " " + path + " HTTP/1.1\r\n" + host + "Connection: close\r\n" + more + "\r\n");
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** A connection on which nothing was said yet. */
    public Socket open() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    public static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }
}
