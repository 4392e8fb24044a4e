package dev.confab;

import dev.confab.access.Quota;
import java.util.Map;

/** The quota of a prefix, and how much of it is used. Immutable. */
public final class QuotaUse {

    private final String prefix;
    private final Quota quota;
    private final Map<Quota.Resource, Long> used;

    QuotaUse(String prefix, Quota quota, Map<Quota.Resource, Long> used) {
        this.prefix = prefix;
        this.quota = quota;
        this.used = used;
    }

    public String prefix() {
        return prefix;
    }

    public Quota quota() {
        return quota;
    }

    /** It may exceed the quota, if that was set later or a change passed that always does. */
    public long used(Quota.Resource resource) {
        return used.getOrDefault(resource, 0L);
    }

    @Override
    public String toString() {
        return prefix + " uses " + used + " of " + quota;
    }
}
