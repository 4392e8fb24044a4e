package dev.confab;

import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.rollout.CountedRequest;
import dev.confab.internal.rollout.RequestLog;
import dev.confab.internal.rollout.RequestState;
import org.jspecify.annotations.Nullable;

/**
 * Counts the requests that an application serves, so that a rollout stops if more of them fail or are slow with its candidates.
 * Call {@link #begin} from a filter of the server. Quarkus, and Spring Boot with Actuator, count their HTTP requests by themselves; what is
 * reported here is added to those. Thread-safe, and never blocks.
 *
 * <p>A request whose end is not reported counts as hanging, and is forgotten after an hour. At most 50,000 open requests are kept; further
 * ones count when they end.
 */
public final class Requests {

    private static final Request UNCOUNTED = status -> {};

    private final @Nullable RequestLog log;

    /** A request that has begun. Thread-safe. */
    public interface Request {

        /**
         * Reports the answer, on any thread. For a stream, call it when the answer begins. Of later calls only a failure counts, in place
         * of the earlier status.
         *
         * @param status as in HTTP: from 500 on, the request has failed. Report an exception that nothing handles as 500
         */
        void end(int status);
    }

    /** @param log null if the check is turned off */
    Requests(@Nullable RequestLog log) {
        this.log = log;
    }

    /**
     * Reports that a request has begun.
     *
     * @param userAgent its header {@code User-Agent}, or null. The health probes of Kubernetes, Envoy, Consul and the load balancers of AWS
     *     and Google are not counted, since their successes would hide failures
     * @param path its path, or null. With {@code /graphql} in it, it is a GraphQL request. These and those of gRPC can fail with status
     *     200, so that is no evidence
     * @param contentType its header {@code Content-Type}, or null
     */
    public Request begin(@Nullable String userAgent, @Nullable String path, @Nullable String contentType) {
        if (log == null || RequestCheck.isProbe(userAgent)) {
            return UNCOUNTED;
        }
        CountedRequest counted = log.begin(() -> RequestState.WAITING);
        if (RequestCheck.hidesFailures(path) || RequestCheck.hidesFailures(contentType)) {
            counted.markAsHidingFailures();
        }
        return status -> counted.end(RequestState.ofStatus(status));
    }
}
