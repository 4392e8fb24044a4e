package dev.confab.internal.state.quota;

import dev.confab.access.Quota.Resource;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** A bound of a quota of which 80 % or more are used. Immutable. */
public record NearlyUsedQuota(String prefix, Resource resource, long used, long max) {

    /** The bounds that ordinary writes use up, and that can then refuse an undo. */
    private static final List<Resource> REPORTED = List.of(Resource.BYTES, Resource.DAILY_BYTES, Resource.NAMESPACES);

    /** Returns those of all quotas, sorted by prefix. */
    public static List<NearlyUsedQuota> all(State state, Instant now) {
        return of(state, state.census().quotas().keySet(), now);
    }

    /** Returns those of the quotas that cover one of the namespaces, or one that a reserved namespace is about. */
    public static List<NearlyUsedQuota> covering(State state, Collection<String> namespaces, Instant now) {
        List<String> subjects =
                namespaces.stream().map(SystemNamespaces::subject).toList();
        return of(state, new TreeSet<>(state.census().owners(subjects)), now);
    }

    /** Takes prefixes that have a quota. */
    public static List<NearlyUsedQuota> of(State state, Collection<String> prefixes, Instant now) {
        List<NearlyUsedQuota> found = new ArrayList<>();
        for (String prefix : prefixes) {
            Map<Resource, Long> use = Census.use(state, prefix, now);
            for (Resource resource : REPORTED) {
                long used = use.getOrDefault(resource, 0L);
                long max = state.census().quota(prefix).max(resource);
                if (used > 0 && Capacity.isNearlyUsed(used, max)) {
                    found.add(new NearlyUsedQuota(prefix, resource, used, max));
                }
            }
        }
        return found;
    }

    /** One sentence for people. */
    @Override
    public String toString() {
        return "the quota of " + prefix + " on " + resource + " is " + (used < max ? "nearly " : "") + "used up ("
                + used + " of " + max + "), and beyond it even a rollback can be refused; "
                + QuotaAdvice.of(prefix, resource);
    }
}
