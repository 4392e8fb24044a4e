package dev.confab.cli.client;

import dev.confab.cli.RefusedException;
import dev.confab.internal.api.ApiLimits;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.client.Destination;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.MissingCode;
import dev.confab.internal.text.ReleasedText;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A node that serves the HTTP API. It sends the last position that it saw as {@code atLeast}, since a load balancer may choose another node. */
public final class HttpEndpoint implements Endpoint {

    /** How much longer than its timeout an answer may take: the longest wait of a command, and the way back. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    /** The first requests of commands, which wait for no change. */
    private static final List<String> PROBES = List.of("/v1/head", "/v1/caller");

    private static final int ATTEMPTS_MAX = 5;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);

    private final String url;
    private final Duration timeout;
    private final UrlSettings settings;
    private final NodeHttpClient client;
    private boolean hasConnected;
    private volatile @Nullable String position;

    public HttpEndpoint(Destination destination, UrlSettings settings, Duration timeout) {
        this.url = destination.url().toString();
        this.timeout = timeout;
        this.settings = settings;
        this.client = new NodeHttpClient(destination, settings.authority(), timeout);
    }

    /** After a restore, the node refuses each request that names the last position. */
    void forgetPosition() {
        position = null;
    }

    /** Repeats the request within the timeout, as far as that is safe and may help. */
    @Override
    public Response send(ApiRequest request) {
        long untilNanos = System.nanoTime() + timeout.toNanos();
        Duration left = timeout;
        for (int attempt = 1; ; attempt++) {
            boolean isCapped = left.compareTo(ApiLimits.TIMEOUT_MAX) > 0;
            try {
                return requireAnswer(request, sendOnce(request, isCapped ? ApiLimits.TIMEOUT_MAX : left));
            } catch (Problem e) {
                Duration pause = FIRST_PAUSE.multipliedBy(1L << (Math.min(attempt, ATTEMPTS_MAX - 1) - 1));
                left = Duration.ofNanos(untilNanos - System.nanoTime()).minus(pause);
                if (left.toMillis() <= 0 || !shouldRetry(request, e, attempt, isCapped)) {
                    throw e;
                }
                pause(pause);
            }
        }
    }

    /**
     * A node waits a minute at most. A read is also repeated if the node gives up earlier, is closing or busy, or a proxy has lost it.
     * An address that refuses the first connection is more likely wrong.
     *
     * @param isCapped whether the node was given less time than was left
     */
    private boolean shouldRetry(ApiRequest request, Problem problem, int attempt, boolean isCapped) {
        return switch (problem.type()) {
            case NO_QUORUM -> isCapped || !request.isWrite();
            case UNAVAILABLE -> hasConnected && !request.isWrite() && attempt < ATTEMPTS_MAX;
            default -> false;
        };
    }

    private Response requireAnswer(ApiRequest request, Response response) {
        if (response.status() == 503) {
            throw problemOf(response);
        } else if (isUnknownRequest(response)) {
            throw new RefusedException(
                    "the node at " + url + " is too old for this command: it does not know " + request
                            + " or one of its parameters; upgrade it to the release of this command, or check the path of the URL");
        }
        return response;
    }

    /** Whether the node lacks the route or a parameter. It checks that before it does anything. */
    private static boolean isUnknownRequest(Response response) {
        return switch (response.status()) {
            case 400 ->
                ReleasedText.UNKNOWN_PARAMETER.begins(problemOf(response).detail());
            case 404 -> ReleasedText.UNKNOWN_ROUTE.begins(problemOf(response).detail());
            default -> response.status() == 405;
        };
    }

    private static Problem problemOf(Response response) {
        return Problem.read(JsonObject.parse(response.text()));
    }

    private static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem(Problem.Type.UNAVAILABLE, "the command was interrupted");
        }
    }

    private Response sendOnce(ApiRequest request, Duration time) {
        ApiRequest whole =
                request.within(time).with("atLeast", request.path().startsWith("/v1/changes/") ? null : position);
        HttpResponse<byte[]> answer = exchange(whole, time);
        hasConnected = true;
        if (answer.statusCode() == 401 && settings.renewToken()) { // nothing was done, so it can be repeated
            answer = exchange(whole, time);
        }
        Optional<String> reached = answer.headers().firstValue("Confab-Position");
        if (reached.isEmpty()
                && !answer.headers().firstValue("Content-Type").orElse("").startsWith(Problem.CONTENT_TYPE)) {
            throw foreign(request, answer);
        }
        position = reached.orElse(position);
        Map<String, String> headers = new HashMap<>();
        for (String name : List.of("Confab-Connection", ClusterClient.PREFERENCE_APPLIED)) {
            answer.headers().firstValue(name).ifPresent(value -> headers.put(name, value));
        }
        return new Response(answer.statusCode(), headers, answer.body());
    }

    private HttpResponse<byte[]> exchange(ApiRequest request, Duration time) {
        HttpRequest.Builder http = HttpRequest.newBuilder()
                .header("Authorization", "Bearer " + settings.token())
                .header("Content-Type", Response.JSON)
                .method(
                        request.method(),
                        request.body().isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(request.bytes()));
        request.headers().forEach(http::header);
        CompletableFuture<HttpResponse<byte[]>> answer = client.send(request.target(), http);
        Duration atMost = PROBES.contains(request.path()) ? time.plusSeconds(2) : time.plus(MARGIN);
        try {
            return answer.get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw unanswered(request, Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw lost(request, "the command was interrupted");
        } finally {
            answer.cancel(true); // closes the connection, so that the node drops a write that still waits
        }
    }

    private RuntimeException unanswered(ApiRequest request, Throwable cause) {
        if (cause instanceof SSLHandshakeException) {
            return new RefusedException("TLS with " + url + " failed: "
                    + MissingCode.explain(cause)
                            .orElse(cause.getMessage() + "; " + tlsAdvice(String.valueOf(cause.getMessage()))));
        } else if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
            return new Problem(
                    Problem.Type.UNAVAILABLE,
                    "cannot connect to " + url
                            + "; check the address, any firewall or proxy in between, and that the node or the forwarded port runs");
        }
        String why = cause instanceof TimeoutException ? "it took too long" : String.valueOf(cause.getMessage());
        return lost(
                request,
                url + " did not answer (" + why + ")"
                        + (position == null
                                ? "; check that this is the port of the HTTP API, whether it has TLS, and any proxy or sidecar in between"
                                : ""));
    }

    private static String tlsAdvice(String message) {
        if (message.contains("subject alternative") || message.contains("No name matching")) {
            return "its certificate must name the host of --url, so for a forwarded port also localhost";
        }
        return message.contains("PKIX")
                ? "give the authority of its certificate with --url-authority"
                : "if that port has no TLS, use http://";
    }

    /** A proxy that answers in place of the node may have passed the request on. */
    private RuntimeException foreign(ApiRequest request, HttpResponse<byte[]> answer) {
        String said = url + " answered with status " + answer.statusCode()
                + answer.headers()
                        .firstValue("Location")
                        .map(to -> " and points to " + Escapes.line(to))
                        .orElse("") + ", which is not an answer of Confab's HTTP API";
        return answer.statusCode() >= 500
                ? lost(request, said)
                : new RefusedException(said
                        + (answer.statusCode() == 413
                                ? "; let the proxy take larger bodies"
                                : "; check the address, and the proxy if there is one"));
    }

    private static Problem lost(ApiRequest request, String what) {
        return request.isWrite()
                ? new Problem(
                        Problem.Type.OUTCOME_UNKNOWN,
                        what
                                + "; the write may or may not have been made, so repeat it only with a condition, such as --if-version")
                : new Problem(Problem.Type.UNAVAILABLE, what);
    }
}
