package dev.confab.examples.chat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import tools.jackson.core.io.JsonStringEncoder;

/** An incoming webhook in Slack's format. Its address is a secret, so errors quote neither causes nor answers. Thread-safe. */
final class Webhook {

    /** The most that Slack recommends. */
    static final int MESSAGE_CHARS_MAX = 4_000;

    /** A line fits into a message even if escaping makes it five times as long. */
    private static final int LINE_CODE_POINTS_MAX = 750;

    /** Slack allows one message a second. */
    private static final long PAUSE_SECONDS = 1;

    private static final long RETRY_AFTER_SECONDS_MAX = 3_600;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    interface Sleeper {
        void sleep(long seconds) throws InterruptedException;
    }

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path addressFile;
    private final Sleeper sleeper;

    Webhook(Path addressFile, Sleeper sleeper) {
        this.addressFile = addressFile;
        this.sleeper = sleeper;
    }

    /** Makes one line of untrusted text, which cannot mention anybody or disguise a link. */
    static String line(String text) {
        String cut = text.codePointCount(0, text.length()) > LINE_CODE_POINTS_MAX
                ? text.substring(0, text.offsetByCodePoints(0, LINE_CODE_POINTS_MAX)) + "..."
                : text;
        return cut.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ")
                        .replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;")
                + "\n";
    }

    /** Posts escaped lines, and then blocks until the chat allows the next message. */
    void post(String lines) throws IOException, InterruptedException {
        StringBuilder body = new StringBuilder("{\"text\":\"");
        JsonStringEncoder.getInstance().quoteAsString(lines.strip(), body);
        body.append("\",\"mrkdwn\":false,\"unfurl_links\":false,\"unfurl_media\":false}");
        HttpResponse<Void> response = send(body.toString());
        sleeper.sleep(response.headers()
                .firstValue("Retry-After")
                .filter(seconds -> seconds.matches("\\d{1,18}"))
                .map(seconds -> Math.min(Long.parseLong(seconds), RETRY_AFTER_SECONDS_MAX))
                .orElse(PAUSE_SECONDS));
        if (response.statusCode() / 100 != 2) {
            throw new IOException("the chat answered " + response.statusCode()
                    + "; if that lasts, check the webhook and its channel");
        }
    }

    /** Fails if the file holds no URL. It sends nothing. */
    void checkAddress() throws IOException {
        newRequest();
    }

    private HttpResponse<Void> send(String body) throws IOException, InterruptedException {
        HttpRequest request = newRequest()
                .header("Content-Type", "application/json")
                .timeout(TIMEOUT)
                .POST(BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, BodyHandlers.discarding());
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("could not post to the chat (" + e.getClass().getSimpleName()
                    + "); check the network, and the URL in WEBHOOK_FILE");
        }
    }

    private HttpRequest.Builder newRequest() throws IOException {
        try {
            return HttpRequest.newBuilder(
                    URI.create(Files.readString(addressFile).strip()));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("WEBHOOK_FILE must name a file with one URL ("
                    + e.getClass().getSimpleName() + ")");
        }
    }
}
