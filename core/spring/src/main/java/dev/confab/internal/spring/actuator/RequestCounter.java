package dev.confab.internal.spring.actuator;

import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.rollout.CountedRequest;
import dev.confab.internal.rollout.RequestLog;
import dev.confab.internal.rollout.RequestState;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.transport.ReceiverContext;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * Counts the requests of Spring MVC and WebFlux for the check of rollouts. It is told of each request, because the counts of a step
 * registry are not cumulative, and it reads no tags, because an application can rename them. Spring does not observe an error
 * dispatch. Thread-safe.
 */
public final class RequestCounter implements ObservationHandler<Observation.Context> {

    /** What the servers throw if their client is gone. Spring's own test also matches a lost connection to another server. */
    private static final Set<String> DISCONNECTS = Set.of(
            "org.apache.catalina.connector.ClientAbortException",
            "org.eclipse.jetty.io.EofException",
            "org.springframework.web.context.request.async.AsyncRequestNotUsableException",
            "reactor.netty.channel.AbortedException");

    private static final int CAUSES_MAX = 20;

    private final @Nullable RequestLog log;
    private final WebStack stack;
    private final String graphQlPath;

    /** @param log null if the check is turned off */
    public RequestCounter(@Nullable RequestLog log, WebStack stack, String graphQlPath) {
        this.graphQlPath = graphQlPath;
        this.log = log;
        this.stack = stack;
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return log != null && stack.isRequest(context);
    }

    @Override
    public void onError(Observation.Context context) {
        stack.onError(context);
    }

    @Override
    public void onStart(Observation.Context context) {
        ReceiverContext<?> received = (ReceiverContext<?>) context;
        if (log != null && !RequestCheck.isProbe(header(received, "User-Agent"))) {
            CountedRequest request = log.begin(() -> progress(context));
            context.put(CountedRequest.class, request);
            String path = stack.path(context);
            if (path.endsWith(graphQlPath)
                    || RequestCheck.hidesFailures(path)
                    || RequestCheck.hidesFailures(header(received, "Content-Type"))
                    || RequestCheck.hidesFailures(header(received, "Accept"))) {
                request.markAsHidingFailures();
            }
        }
    }

    /** Spring 6 stops an asynchronous request at its timeout, before it has a status, and again at its end. Only then is a failure known. */
    @Override
    public void onStop(Observation.Context context) {
        CountedRequest request = context.get(CountedRequest.class);
        if (request != null) {
            request.end(isActuator(stack.handlerType(context)) ? RequestState.IGNORED : outcome(context));
        }
    }

    private RequestState progress(Observation.Context context) {
        if (isActuator(stack.handlerType(context))) {
            return RequestState.IGNORED;
        }
        return stack.isCommitted(context) ? RequestState.STREAMING : RequestState.WAITING;
    }

    private RequestState outcome(Observation.Context context) {
        Throwable error = context.getError();
        if (isDisconnect(error)) {
            return disconnected(context);
        }
        int status = stack.status(context);
        if (status >= 500) {
            return RequestState.FAILED;
        } else if (stack.isCancelled(context)) {
            return disconnected(context);
        } else if (error == null || status >= 300 || stack.isErrorHandled(context)) {
            return RequestState.ofStatus(status);
        }
        // The status had been sent before the exception. Some servers then report a closed connection as a plain
        // IOException.
        return NestedExceptionUtils.getMostSpecificCause(error) instanceof IOException
                ? disconnected(context)
                : RequestState.FAILED;
    }

    /** A caller that leaves a stream has had its answer. */
    private RequestState disconnected(Observation.Context context) {
        return stack.isCommitted(context) ? RequestState.ANSWERED : RequestState.ABANDONED;
    }

    private static <C> @Nullable String header(ReceiverContext<C> context, String name) {
        C request = context.getCarrier();
        return request == null ? null : context.getGetter().get(request, name);
    }

    /** Decided by the handler, since the base path, the port and the paths of health groups can be configured. */
    private static boolean isActuator(@Nullable Class<?> handler) {
        return handler != null
                && handler.getName().startsWith("org.springframework.boot.")
                && handler.getName().contains(".actuate.");
    }

    /** A Spring client wraps the same exceptions if its own connection is lost, which is a failure of this request. */
    private static boolean isDisconnect(@Nullable Throwable error) {
        Throwable cause = error;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
            String type = cause.getClass().getName();
            if (DISCONNECTS.contains(type)) {
                return true;
            } else if (type.startsWith("org.springframework.web.") && type.contains(".client.")) {
                return false;
            }
        }
        return false;
    }
}
