package dev.confab.internal.state;

import dev.confab.model.Limit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The bounds that decide outcomes. They are part of the replicated state, so that all voters decide alike. Byte limits count
 * UTF-8 bytes. Immutable.
 */
public final class Limits {

    /** Every limit at its default. */
    public static final Limits DEFAULT = new Limits(Map.of());

    /**
     * Those that a cluster can have other than by default, in the order in which its settings are written and chained. The list is closed:
     * a node that finds another limit there can read neither the commit nor any later snapshot. A limit that is added has its default
     * everywhere, or needs another place.
     */
    public static final List<Limit> SETTABLE = List.of(
            Limit.KEY_BYTES,
            Limit.VALUE_BYTES,
            Limit.TRANSACTION_BYTES,
            Limit.TRANSACTION_CHANGES,
            Limit.NAMESPACE_KEYS,
            Limit.NAMESPACE_BYTES,
            Limit.NAMESPACE_NAME_BYTES,
            Limit.NAMESPACES,
            Limit.STORE_BYTES,
            Limit.AUTHOR_BYTES,
            Limit.REASON_BYTES);

    private final Map<Limit, Long> values = new EnumMap<>(Limit.class);

    private Limits(Map<Limit, Long> changed) {
        for (Limit limit : Limit.values()) {
            values.put(limit, changed.getOrDefault(limit, limit.byDefault()));
        }
    }

    /** As {@link #with(Limit, long)}, for each of them. */
    Limits with(Map<Limit, Long> changed) {
        Limits result = this;
        for (Map.Entry<Limit, Long> each : changed.entrySet()) {
            result = result.with(each.getKey(), each.getValue());
        }
        return result;
    }

    /** Returns these limits with one of them changed; at least 1 and at most {@code STORE_BYTES}' default. */
    public Limits with(Limit limit, long max) {
        if (!SETTABLE.contains(limit)) {
            throw new IllegalArgumentException(limit + " is " + limit.byDefault() + " in every cluster, was " + max);
        }
        if (max < 1 || max > Limit.STORE_BYTES.byDefault()) {
            throw new IllegalArgumentException(
                    limit + " must be 1 to " + Limit.STORE_BYTES.byDefault() + ", was " + max);
        }
        Map<Limit, Long> changed = new EnumMap<>(values);
        changed.put(limit, max);
        return new Limits(changed);
    }

    public long max(Limit limit) {
        return values.get(limit);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Limits limits && values.equals(limits.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
