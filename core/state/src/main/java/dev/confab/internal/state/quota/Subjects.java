package dev.confab.internal.state.quota;

import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Requirements;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import java.util.Collection;
import java.util.List;

/** Which namespaces of applications a stored entry is about, and so whose quota it uses. Pure. */
final class Subjects {

    private Subjects() {}

    /** Whether each entry of that namespace has its own subjects. */
    static boolean isShared(String name) {
        return name.equals(SystemNamespaces.SCHEDULED)
                || name.equals(SystemNamespaces.ROLLOUTS)
                || outlivesRollout(name)
                || name.equals(SystemNamespaces.ROLLBACKS);
    }

    /** Whether its entries stay until later rollouts of anybody displace them. Their number is bounded. */
    static boolean outlivesRollout(String name) {
        return name.equals(SystemNamespaces.ENDED_ROLLOUTS) || name.equals(SystemNamespaces.ROLLOUT_LABELS);
    }

    /** For a shared namespace; none if the entry does not exist. */
    static Collection<String> ofEntry(State state, String name, String key) {
        if (state.namespace(name).value(key) == null) {
            return List.of();
        }
        return switch (name) {
            case SystemNamespaces.SCHEDULED ->
                ScheduleIndex.scheduled(state, key).stream()
                        .flatMap(one -> one.namespaces().stream())
                        .map(SystemNamespaces::subject)
                        .toList();
            case SystemNamespaces.ROLLBACKS -> List.of(key);
            default -> Rollouts.find(state, key).map(RolloutRecord::namespaces).orElse(List.of());
        };
    }

    /** For any other. The records of a quota belong to the prefix above it, and a file source may have any name. */
    static Collection<String> of(State state, String name) {
        if (state.namespace(name).revision() == 0) {
            return List.of();
        }
        String subject = SystemNamespaces.subject(name);
        if (SystemNamespaces.isQuota(name)) {
            return List.of(Quotas.above(subject));
        }
        List<String> files = name.equals(SystemNamespaces.source(subject))
                ? Requirements.fileNamespaces(state.namespace(name).toMap())
                : List.of();
        return files.isEmpty() ? List.of(subject) : files;
    }
}
