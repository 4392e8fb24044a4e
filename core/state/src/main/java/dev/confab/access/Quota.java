package dev.confab.access;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Bounds what lies under a prefix, so that one tenant cannot use up what all share. Removals, aborts and revocations always pass. Immutable. */
public final class Quota {

    /** What a quota bounds. */
    public enum Resource {
        /** Those with keys. The schema, labels, grants and other records of a namespace each count as one more. */
        NAMESPACES(400),
        /** Of keys and values, and 512 more for each key. Each namespace counts as at least 1 KiB, also after its last key is removed. */
        BYTES(4 << 20),
        /** Temporary values and scheduled changes. */
        PENDING(200),
        /** Open rollouts. */
        ROLLOUTS(5),
        LABELS(200),
        /** Grants and exact reads. */
        GRANTS(200),
        /** What commits add to the history in a day of UTC: new and old values, and some hundred bytes each. */
        DAILY_BYTES(3 << 20);

        private final long standard;

        Resource(long standard) {
            this.standard = standard;
        }

        /** As the command line and the HTTP API write it: {@code daily-bytes}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private static final long MAX = 1L << 40;

    private final Map<Resource, Long> maxima = new EnumMap<>(Resource.class);

    private Quota(ToLongFunction<Resource> max) {
        for (Resource resource : Resource.values()) {
            maxima.put(resource, max.applyAsLong(resource));
        }
    }

    /** Returns 400 namespaces, 4 MiB, 200 pending changes, 5 rollouts, 200 labels, 200 grants, and 3 MiB of history a day. */
    public static Quota standard() {
        return new Quota(resource -> resource.standard);
    }

    /** Returns a copy with that bound, from 0 to 2<sup>40</sup>. */
    public Quota with(Resource resource, long max) {
        Objects.requireNonNull(resource, "resource");
        if (max < 0 || max > MAX) {
            throw new IllegalArgumentException("the quota on " + resource + " must be 0 to " + MAX + ", was " + max);
        }
        return new Quota(each -> each == resource ? max : max(each));
    }

    public long max(Resource resource) {
        return Objects.requireNonNull(maxima.get(resource), "resource");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Quota quota && maxima.equals(quota.maxima);
    }

    @Override
    public int hashCode() {
        return maxima.hashCode();
    }

    @Override
    public String toString() {
        return maxima.toString();
    }
}
