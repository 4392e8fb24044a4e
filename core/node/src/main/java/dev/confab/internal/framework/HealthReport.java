package dev.confab.internal.framework;

import dev.confab.Confab;
import dev.confab.Status;
import dev.confab.internal.node.NodeAccess;
import dev.confab.runtime.Connection;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What the health endpoint is told of a node. It is up while it serves values, however old they are: to restart a process because the
 * cluster has no quorum would help nobody, and cost a voter. It is down if {@code /live} fails.
 *
 * @param details how the node stands to its cluster, without values
 */
public record HealthReport(boolean isUp, Map<String, Object> details) {

    public static HealthReport of(Confab confab) {
        Status status = confab.status();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("node", status.node());
        details.put("connection", status.connection());
        details.put("revision", status.head().revision());
        status.freshness()
                .age()
                .ifPresent(age -> details.put(
                        "viewAge", age.truncatedTo(ChronoUnit.MILLIS).toString()));
        status.leader().ifPresent(leader -> details.put("leader", leader));
        status.problem().ifPresent(problem -> details.put("problem", problem));
        boolean isServing = status.isReady() || confab.isServingBundle();
        boolean isLive =
                NodeAccess.CONFAB.get().instance(confab).liveness().failure().isEmpty();
        return new HealthReport(isServing && isLive && status.connection() != Connection.CLOSED, details);
    }
}
