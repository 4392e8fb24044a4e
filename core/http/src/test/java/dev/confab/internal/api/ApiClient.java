package dev.confab.internal.api;

import static dev.confab.testing.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.json.TestJson;
import dev.confab.testing.Http;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client on loopback that checks all it exchanges against {@link OpenApi}. Thread-safe.
 *
 * @param token empty for none
 */
record ApiClient(int port, String token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Answer(HttpResponse<String> response) {
        String text() {
            return response.body();
        }

        String etag() {
            return response.headers().firstValue("ETag").orElseThrow();
        }

        /** The status, and after it the type of a problem. */
        String status() {
            return response.statusCode()
                    + (response.statusCode() < 400
                            ? ""
                            : TestJson.parse(text()).text("type").replaceAll(".*:", " "));
        }

        Answer is(String status) {
            assertThat(status()).as("%s %s", response, text()).isEqualTo(status);
            return this;
        }

        /** Fails unless it is a success. */
        TestJson json() {
            return TestJson.parse(is("200").text());
        }
    }

    /**
     * Sends a request.
     *
     * @param request the method, the URL after {@code /v1/} and perhaps a body, with blanks between them and {@code '} for quotes
     * @param headers names and values in turn
     */
    Answer send(String request, String... headers) {
        return start(request, headers).join();
    }

    /** Sends a request as {@link #send} takes it, and closes its side of the connection. The answer can still be read. */
    Socket sendAndLeave(String request, String... headerLines) throws IOException {
        String[] parts = request.replace('\'', '"').split(" ", 3);
        String body = parts.length == 3 ? parts[2] : "";
        Socket socket = new Http(port).open();
        Http.write(
                socket,
                parts[0] + " /v1/" + parts[1] + " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + token + "\r\n"
                        + Stream.of(headerLines).map(line -> line + "\r\n").collect(Collectors.joining())
                        + "Content-Length: " + body.length() + "\r\n\r\n" + body);
        socket.shutdownOutput();
        return socket;
    }

    /** Returns all that the server sends, and closes the socket. */
    static String answerOn(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    CompletableFuture<Answer> start(String request, String... headers) {
        String[] parts = request.replace('\'', '"').split(" ", 3);
        String body = parts.length == 3 ? parts[2] : "";
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body))
                .timeout(PATIENCE.multipliedBy(4)); // a costly rule computes for long on a busy machine
        for (int i = 0; i < headers.length; i += 2) {
            builder.header(headers[i], headers[i + 1]);
        }
        if (!token.isEmpty()) {
            builder.header("Authorization", "Bearer " + token);
        }
        return HTTP.sendAsync(builder.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> {
                    OpenApi.check(body, response);
                    return new Answer(response);
                });
    }
}
