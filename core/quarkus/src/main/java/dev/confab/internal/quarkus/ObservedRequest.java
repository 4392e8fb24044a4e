package dev.confab.internal.quarkus;

import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.rollout.CountedRequest;
import dev.confab.internal.rollout.RequestLog;
import dev.confab.internal.rollout.RequestState;
import io.vertx.core.Context;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reports one request to the {@link RequestLog}. Thread-safe.
 *
 * <p>It uses only the handlers for the ends of the headers and of the body. {@code addEndHandler} would not do: RESTEasy Classic and Undertow replace
 * what its first call installs, which also silences later calls, such as Undertow's for compression. A closed connection and an upgrade call
 * neither handler, so a timer checks the few requests that stream, upgrade, or wait for over a second.
 */
final class ObservedRequest {

    private static final String KEY = ObservedRequest.class.getName();
    private static final String EVENTS = "text/event-stream";
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final long CHECK_MILLIS_MIN = 100;
    private static final long CHECK_MILLIS_MAX = 2_000;

    private final RoutingContext request;
    private final Context context;
    private final CountedRequest counted;
    private volatile boolean isChecked;

    /** The probe reads only this, since the getters of a response take the lock of its connection. */
    private volatile RequestState state = RequestState.WAITING;

    /** The status reflects this one. */
    private volatile @Nullable Throwable failureBeforeHeaders;

    private ObservedRequest(RoutingContext request, RequestLog log) {
        this.request = request;
        this.context = request.vertx().getOrCreateContext();
        this.counted = log.begin(this::probe);
    }

    static void begin(RoutingContext request, RequestLog log) {
        ObservedRequest observed = new ObservedRequest(request, log);
        request.put(KEY, observed);
        observed.observeResponse();
        observed.markIfHidingFailures(request.request().path());
        observed.markIfHidingFailures(request.request().getHeader(HttpHeaders.CONTENT_TYPE));
        if ("websocket".equalsIgnoreCase(request.request().getHeader(HttpHeaders.UPGRADE))) {
            observed.startChecks();
        }
    }

    /** Null if that request is not counted. */
    static @Nullable ObservedRequest of(RoutingContext request) {
        return request.get(KEY);
    }

    /** Call it again after a reroute, which removes these handlers. */
    void observeResponse() {
        request.addHeadersEndHandler(ignored -> onHeaders());
        request.addBodyEndHandler(ignored -> onEnd());
    }

    /** For an exception that the stack keeps from Vert.x. Before the first byte the status tells, and after a hang-up it is no fault. */
    void onException() {
        if (state == RequestState.STREAMING && !request.response().closed()) {
            end(RequestState.FAILED);
        }
    }

    private void markIfHidingFailures(@Nullable String pathOrType) {
        if (RequestCheck.hidesFailures(pathOrType)) {
            counted.markAsHidingFailures();
        }
    }

    private RequestState probe() {
        startChecks();
        return state;
    }

    /** If two threads race, the request is only checked twice as often. */
    private void startChecks() {
        if (!isChecked) {
            isChecked = true;
            context.runOnContext(ignored -> checkForEndAfter(CHECK_MILLIS_MIN));
        }
    }

    private void checkForEndAfter(long millis) {
        request.vertx().setTimer(millis, timer -> {
            if (request.response().ended() || request.response().closed()) {
                onEnd();
            } else if (isOpen()) {
                checkForEndAfter(Math.min(2 * millis, CHECK_MILLIS_MAX));
            }
        });
    }

    private void onHeaders() {
        if (state != RequestState.WAITING) {
            return;
        }
        HttpServerResponse response = request.response();
        markIfHidingFailures(response.headers().get(HttpHeaders.CONTENT_TYPE));
        if (response.closed()) {
            end(RequestState.ABANDONED);
        } else if (response.ended()) {
            end(byStatus());
        } else {
            onStream(response);
        }
    }

    private void onStream(HttpServerResponse response) {
        failureBeforeHeaders = request.failure();
        state = RequestState.STREAMING;
        String type = response.headers().get(HttpHeaders.CONTENT_TYPE);
        if (response.getStatusCode() == SWITCHING_PROTOCOLS || (type != null && type.startsWith(EVENTS))) {
            counted.end(byStatus()); // the state stays, since a later failure still counts
        } else {
            startChecks();
        }
    }

    /** The answer is complete, or the connection is closed. A caller that leaves a stream has had its answer. */
    private void onEnd() {
        if (state == RequestState.STREAMING) {
            end(hasFailedLate() ? RequestState.FAILED : byStatus());
        } else if (state == RequestState.WAITING) {
            end(request.response().headWritten() ? byStatus() : RequestState.ABANDONED);
        }
    }

    private boolean hasFailedLate() {
        Throwable failure = request.failure();
        return failure != null && !failure.equals(failureBeforeHeaders) && !isDisconnect(failure);
    }

    private RequestState byStatus() {
        return RequestState.ofStatus(request.response().getStatusCode());
    }

    private boolean isOpen() {
        RequestState now = state;
        return now == RequestState.WAITING || now == RequestState.STREAMING;
    }

    private void end(RequestState how) {
        state = how;
        counted.end(how);
    }

    private static boolean isDisconnect(Throwable failure) {
        return failure instanceof IOException || failure instanceof HttpClosedException;
    }
}
