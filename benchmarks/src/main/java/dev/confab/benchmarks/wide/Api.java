package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The HTTP API of a node, for one caller. It blocks the calling thread, so that no hand-off to another is timed. Immutable. */
record Api(String url, String token) {

    private static final Pattern REVISION = Pattern.compile("\"revision\":\\s*(\\d+)");

    String get(String path) throws IOException {
        return answer(open("GET", path));
    }

    /** A body that begins with a brace is JSON, with single quotes for double ones. */
    String send(String method, String path, String body) throws IOException {
        HttpURLConnection connection = open(method, path);
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", body.startsWith("{") ? "application/json" : "text/plain");
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body.replace('\'', '"').getBytes(UTF_8));
        }
        return answer(connection);
    }

    /** Returns the revision of the write. */
    long put(String path, String body) throws IOException {
        String answer = send("PUT", path, body);
        Matcher revision = REVISION.matcher(answer);
        if (!revision.find()) {
            throw new IOException("expected a revision, found " + answer);
        }
        return Long.parseLong(revision.group(1));
    }

    private HttpURLConnection open(String method, String path) throws IOException {
        var connection =
                (HttpURLConnection) URI.create(url + "/v1/" + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestMethod(method);
        connection.setRequestProperty("Authorization", "Bearer " + token);
        connection.setReadTimeout((int) PATIENCE.toMillis());
        return connection;
    }

    private static String answer(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            String text = in == null ? "" : new String(in.readAllBytes(), UTF_8);
            if (status != 200) {
                throw new IOException("expected the status 200, found " + status + ": " + text);
            }
            return text;
        }
    }
}
