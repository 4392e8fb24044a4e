package dev.confab.benchmarks.rivals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** Requests to one address, on a connection that stays open. Immutable. */
record Http(String address, Map<String, String> headers) {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    Backend.Request get(String path) {
        return request("GET", path, "");
    }

    /** Sending it fails unless the status is one of success. */
    Backend.Request request(String method, String path, String body) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create("http://" + address + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .timeout(ANSWER_MAX);
        headers.forEach(builder::header);
        HttpRequest request = builder.build();
        return () -> {
            HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() / 100 != 2) {
                throw new IOException(
                        method + " " + path + " answered " + response.statusCode() + ": " + response.body());
            }
        };
    }
}
