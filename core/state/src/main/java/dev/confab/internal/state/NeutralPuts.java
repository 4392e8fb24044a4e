package dev.confab.internal.state;

import dev.confab.internal.schema.ComparedValues;
import dev.confab.internal.state.quota.Capacity;
import dev.confab.model.Limit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes puts after which each pending change has the same result as before, without a trial of the {@link FutureStates}. The old and
 * the new value must both fit every pending value that they are compared with; the old one too, or a schedule that was going to be dropped
 * would now take effect. The answer does not depend on the present values of other keys, so such puts need not wait for each other.
 * If in doubt, a put is not neutral. Used once.
 */
public final class NeutralPuts {

    private final State state;
    private final String namespace;
    private final Namespace expiries;
    private final ScheduledDemands scheduled;

    private NeutralPuts(State state, String namespace) {
        this.state = state;
        this.namespace = namespace;
        this.expiries = state.namespace(SystemNamespaces.expiry(namespace));
        this.scheduled = ScheduledKeys.demandsOn(state, namespace);
    }

    /**
     * Whether it is neutral to give that key a permanent value in that state.
     *
     * @param value null for a removal, which is never neutral
     * @param addedBytes the most that the whole write adds
     */
    public static boolean isNeutral(
            State state, String namespace, String key, @Nullable String value, long addedBytes) {
        String old = state.namespace(namespace).value(key);
        if (old == null || value == null || SystemNamespaces.isReserved(namespace)) {
            return false;
        }
        NeutralPuts puts = new NeutralPuts(state, namespace);
        return puts.hasOnlyValuesPending()
                && puts.hasRoomFor(addedBytes)
                && puts.isPlain(key)
                && puts.fitPendingValues(key, List.of(old, value));
    }

    private boolean hasOnlyValuesPending() {
        return state.namespace(SystemNamespaces.candidates(namespace)).size() == 0
                && !ScheduledKeys.isAnyIn(state, SystemNamespaces.schema(namespace));
    }

    /** Near a limit, the length of a value can decide whether a schedule is dropped. A character has at most three bytes. */
    private boolean hasRoomFor(long addedBytes) {
        long bytes = addedBytes + (3 * scheduled.chars()) + expiries.bytes();
        return !Capacity.isNearlyFull(state, namespace, 0, bytes)
                && !Capacity.isNearlyUsed(
                        state.bytes() + bytes, state.settings().limits().max(Limit.STORE_BYTES));
    }

    /** Whether neither a temporary value nor a list is involved, for which even the revision of a key counts. */
    private boolean isPlain(String key) {
        String root = ListKeys.rootOf(key);
        return expiries.value(key) == null
                && !scheduled.hasTemporaryValueFor(key)
                && !scheduled.changesListOf(key)
                && Stream.of(state.namespace(namespace), expiries)
                        .flatMap(place -> place.related(root).stream())
                        .noneMatch(related -> related.contains("["));
    }

    /** Sealed values cannot be compared here. */
    private boolean fitPendingValues(String key, List<String> values) {
        if (!state.schemaOf(namespace).compares(key)) {
            return true;
        }
        boolean isSealed = state.seals().covers(namespace);
        return Stream.of(
                        scheduled.comparedWith(key),
                        new ComparedValues(state.schemaOf(namespace), key, this::returningValues))
                .allMatch(pending ->
                        pending.isEmpty() || (!isSealed && values.stream().allMatch(pending::allows)));
    }

    private List<String> returningValues(String folded) {
        return expiries.keysByFolded(folded).stream()
                .flatMap(key -> ScheduleIndex.expiry(state, namespace, key).stream())
                .flatMap(expiry -> expiry.beneath().stream())
                .toList();
    }
}
