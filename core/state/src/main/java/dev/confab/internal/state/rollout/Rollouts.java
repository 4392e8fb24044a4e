package dev.confab.internal.state.rollout;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the rollouts of a state. A record that only a later release can read is left out. */
public final class Rollouts {

    /** How many may be open at a time. */
    public static final int OPEN_MAX = 100;

    /** How many are remembered after their end. */
    public static final int ENDED_MAX = 100;

    private Rollouts() {}

    public static boolean isAnyOpen(State state) {
        return state.namespace(SystemNamespaces.ROLLOUTS).size() > 0;
    }

    /** Whether a rollout began, changed or ended between two states of one node. */
    public static boolean differ(State before, State after) {
        return before.namespace(SystemNamespaces.ROLLOUTS) != after.namespace(SystemNamespaces.ROLLOUTS);
    }

    /** Those that are running or paused, sorted by their last change. */
    public static List<RolloutRecord> open(State state) {
        return all(state, SystemNamespaces.ROLLOUTS);
    }

    /** The last ones that were promoted or aborted, sorted by their end. */
    public static List<RolloutRecord> ended(State state) {
        return all(state, SystemNamespaces.ENDED_ROLLOUTS);
    }

    public static Optional<RolloutRecord> findOpen(State state, String id) {
        return read(state, SystemNamespaces.ROLLOUTS, id);
    }

    public static Optional<RolloutRecord> find(State state, String id) {
        return findOpen(state, id).or(() -> read(state, SystemNamespaces.ENDED_ROLLOUTS, id));
    }

    /** The one that has candidates in that namespace. */
    public static Optional<RolloutRecord> openIn(State state, String namespace) {
        return state.namespace(SystemNamespaces.candidates(namespace)).size() == 0
                ? Optional.empty()
                : open(state).stream()
                        .filter(rollout -> rollout.namespaces().contains(namespace))
                        .findFirst();
    }

    /** The candidates in that namespace by key; null for a removal. */
    public static NavigableMap<String, @Nullable String> candidates(State state, String namespace) {
        NavigableMap<String, @Nullable String> values = new TreeMap<>();
        state.namespace(SystemNamespaces.candidates(namespace))
                .forEach((key, text) -> values.put(key, RolloutText.candidate(text.value())));
        return values;
    }

    /** The revision that ended the last rollout in that namespace: 0 if there was none, {@link Long#MAX_VALUE} while one is open. */
    public static long lastEndIn(State state, String namespace) {
        Namespace candidates = state.namespace(SystemNamespaces.candidates(namespace));
        return candidates.size() > 0 ? Long.MAX_VALUE : candidates.revision();
    }

    private static List<RolloutRecord> all(State state, String records) {
        return state.namespace(records).keys().stream()
                .flatMap(id -> read(state, records, id).stream())
                .sorted(Comparator.comparingLong(RolloutRecord::revision))
                .toList();
    }

    private static Optional<RolloutRecord> read(State state, String records, String id) {
        String labels = state.namespace(SystemNamespaces.ROLLOUT_LABELS).value(id);
        try {
            return state.namespace(records)
                    .get(id)
                    .map(text -> RolloutText.rollout(id, text.revision(), text.value(), labels));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
