package dev.confab.cli.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.json.JsonObject;
import dev.confab.internal.proxy.ProxySettings;
import dev.confab.internal.proxy.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/** Makes one post to a webhook. Its URL is a secret, so a result quotes no exception, and at most a word of the answer. Thread-safe. */
final class Webhook {

    private static final int ANSWER_BYTES_MAX = 16 * 1024;

    private final Supplier<WebhookUrl> urls;
    private final ProxySettings proxies;
    private final Duration timeout;

    /** The result of a post. */
    sealed interface Result {

        /** The receiver's answer; {@code retryAfter} is zero if it has not asked for a pause, and {@code error} empty if it names none. */
        record Answered(int status, Duration retryAfter, String error) implements Result {}

        record Failed(String why) implements Result {}
    }

    Webhook(Supplier<WebhookUrl> urls, ProxySettings proxies, Duration timeout) {
        this.urls = urls;
        this.proxies = proxies;
        this.timeout = timeout;
    }

    Result post(Event event, Format format) throws InterruptedException {
        WebhookUrl url;
        try {
            url = urls.get();
        } catch (IllegalArgumentException e) {
            return new Result.Failed(String.valueOf(e.getMessage()));
        }
        Route route = url.isLoopback() ? new Route.Direct() : proxies.routeTo(url.uri());
        try {
            HttpURLConnection connection = open(route, url, event.id());
            return send(connection, url, event, format);
        } catch (SSLException e) {
            return new Result.Failed(
                    "TLS failed; check that Java trusts the webhook's certificate, and that it names the host");
        } catch (IOException e) {
            return new Result.Failed(route.explain(e) + "; check the network, and the URL in the file");
        }
    }

    private HttpURLConnection open(Route route, WebhookUrl url, String id) throws IOException {
        HttpURLConnection connection = route.open(url.uri());
        int timeoutMillis = (int) Math.min(2 * timeout.toMillis(), Integer.MAX_VALUE); // for an abandoned thread
        connection.setConnectTimeout(timeoutMillis);
        connection.setReadTimeout(timeoutMillis);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod("POST");
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Idempotency-Key", id);
        url.authorization().ifPresent(login -> connection.setRequestProperty("Authorization", login));
        return connection;
    }

    /** On another thread, because the connection ignores interrupts, and its timeouts do not limit an answer that trickles. */
    private Result send(HttpURLConnection connection, WebhookUrl url, Event event, Format format)
            throws IOException, InterruptedException {
        AtomicReference<Result> byStatus = new AtomicReference<>(); // counts if the rest of the answer is lost
        FutureTask<Result> exchange = new FutureTask<>(() -> {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(format.body(event).getBytes(UTF_8));
            }
            int status = connection.getResponseCode();
            Duration retryAfter = retryAfter(connection, format);
            byStatus.set(new Result.Answered(status, retryAfter, ""));
            return new Result.Answered(status, retryAfter, error(connection, url, format));
        });
        startDaemon(exchange);
        try {
            return exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return Optional.ofNullable(byStatus.get())
                    .orElseThrow(() -> e.getCause() instanceof IOException cause ? cause : new IOException(e));
        } catch (TimeoutException e) {
            return Objects.requireNonNullElse(
                    byStatus.get(), new Result.Failed("no answer within " + timeout.toMillis() + " ms; see --timeout"));
        } finally {
            startDaemon(connection::disconnect); // it may wait for a blocked write
        }
    }

    private static String error(HttpURLConnection connection, WebhookUrl url, Format format) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            String answer = in == null ? "" : new String(in.readNBytes(ANSWER_BYTES_MAX), UTF_8).strip();
            String word = answer.matches("[a-z_]{1,40}") && !url.contains(answer) ? answer : "";
            return status / 100 == 2 ? errorCode(answer, format) : word;
        }
    }

    /** DingTalk, WeCom and Feishu refuse a post with status 200. A receiver of JSON may mean anything by {@code code}. */
    private static String errorCode(String answer, Format format) {
        try {
            Map<String, ?> members = JsonObject.parse(answer).members();
            for (String name : format == Format.CHAT ? List.of("errcode", "code") : List.of("errcode")) {
                String code = String.valueOf(members.get(name));
                if (!code.matches("null|0|200|")) {
                    return code.matches("-?\\d{1,9}") ? name + " " + code : "a non-zero " + name;
                }
            }
            return "";
        } catch (IllegalArgumentException notJson) {
            return "";
        }
    }

    /** The header has seconds or a date. */
    private static Duration retryAfter(HttpURLConnection answer, Format format) {
        long untilDate = answer.getHeaderFieldDate("Retry-After", 0) / 1_000
                - Instant.now().getEpochSecond();
        long seconds = answer.getHeaderFieldLong("Retry-After", untilDate);
        return Duration.ofSeconds(
                Math.max(0, Math.min(seconds, format.retryAfterMax().toSeconds())));
    }

    private static void startDaemon(Runnable task) {
        Thread thread = new Thread(task, "confab-webhook");
        thread.setDaemon(true);
        thread.start();
    }
}
