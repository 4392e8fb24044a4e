package dev.confab.internal.state;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The epochs that began automatically after an orderly end, each with the head that it continues. Unlike an epoch that an operator began,
 * such a one replaces only its own past: it may have begun from a copy of the backups while the cluster went on elsewhere.
 * Beside them are the clusters from whose backups this one was founded. Pure.
 */
public final class Continuations {

    /** How many are remembered. A copy from before the oldest one is not replaced. */
    static final int KEPT_MAX = 1_000;

    /** A founding stores the id of the earlier cluster as a key, and all other keys are shorter. Lengths are compared because listeners ask at each commit. */
    private static final int CLUSTER_ID_LENGTH = 36;

    private Continuations() {}

    /** The changes of the first commit of that epoch. */
    static List<Change> changes(State closed, Epoch next) {
        return add(closed, next.toString(), HeadText.of(closed.head()));
    }

    /** The changes that record a backup's cluster in the state that a new cluster takes from it. */
    static List<Change> ancestry(State backup) {
        return add(backup, backup.settings().clusterId().toString(), Long.toString(backup.revision()));
    }

    private static List<Change> add(State state, String key, String value) {
        Namespace known = state.namespace(SystemNamespaces.CONTINUATIONS);
        Stream<Change> oldest = known.keys().stream()
                .sorted(Comparator.comparingLong(
                        each -> known.get(each).orElseThrow().revision()))
                .limit(Math.max(0, known.size() + 1 - KEPT_MAX))
                .map(each -> state.change(SystemNamespaces.CONTINUATIONS, each, null));
        return Stream.concat(oldest, Stream.of(state.change(SystemNamespaces.CONTINUATIONS, key, value)))
                .sorted(Comparator.comparing(Change::key))
                .toList();
    }

    /** Whether two clusters have a common past, because one or both were founded from a backup. */
    public static boolean areRelated(State one, State other) {
        Set<String> ids = ids(one).collect(Collectors.toSet());
        return ids(other).anyMatch(ids::contains);
    }

    static boolean isFoundedFromBackup(State state) {
        Namespace known = state.namespace(SystemNamespaces.CONTINUATIONS);
        return known.size() > 0 && known.keys().stream().anyMatch(key -> key.length() == CLUSTER_ID_LENGTH);
    }

    /** The ids of the state's cluster, and of the clusters and epochs before it. No unrelated cluster has one of them. */
    private static Stream<String> ids(State state) {
        return Stream.concat(
                Stream.of(state.settings().clusterId().toString()),
                state.namespace(SystemNamespaces.CONTINUATIONS).keys().stream());
    }

    /** Whether that commit begins an epoch which continues that very head. */
    public static boolean continues(Commit commit, Head head) {
        return commit.newSettings() != null
                && commit.changes().stream()
                        .anyMatch(change -> change.namespace().equals(SystemNamespaces.CONTINUATIONS)
                                && HeadText.of(head).equals(change.newValue()));
    }

    /** The last heads of the epochs that led to the state's epoch without a loss, newest first. */
    public static List<Head> ends(State state) {
        List<Head> ends = new ArrayList<>();
        Optional<Head> end = endBefore(state, state.head().epoch());
        while (end.isPresent()) {
            ends.add(end.get());
            end = endBefore(state, end.get().epoch());
        }
        return ends;
    }

    /** Whether the state's epoch began automatically. */
    public static boolean isAutomatic(State state) {
        return endBefore(state, state.head().epoch()).isPresent();
    }

    private static Optional<Head> endBefore(State state, Epoch epoch) {
        return Optional.ofNullable(
                        state.namespace(SystemNamespaces.CONTINUATIONS).value(epoch.toString()))
                .flatMap(HeadText::parse)
                .filter(end -> end.epoch().compareTo(epoch) < 0);
    }
}
