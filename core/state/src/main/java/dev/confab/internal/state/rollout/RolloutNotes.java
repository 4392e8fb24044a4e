package dev.confab.internal.state.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.state.Change;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.codec.Sha256;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a namespace remembers of its rollouts for later plans, from {@link Rules#ROLLOUT_NOTES} on: the id of the last one that came from a plan,
 * and by id the digests of what aborted ones tried. They are kept for each namespace, so that rollouts elsewhere cannot displace them. Pure.
 */
public final class RolloutNotes {

    /** How many aborted rollouts a namespace remembers. */
    public static final int ABORTED_MAX = 10;

    private static final String PLANNED = "planned";
    private static final int DIGEST_BYTES = 8;

    private RolloutNotes() {}

    /** Takes the stored text of a candidate, or null for a removal. */
    public static String digest(String key, @Nullable String value) {
        byte[] text = (key.length() + ":" + key + (value == null ? "" : "=" + value)).getBytes(UTF_8);
        return HexFormat.of().formatHex(Sha256.digest().digest(text), 0, DIGEST_BYTES);
    }

    public static boolean isFromPlan(State state, String id, String namespace) {
        return id.equals(notes(state, namespace).value(PLANNED));
    }

    /** The digests by the id of their rollout, the oldest first. */
    public static Map<String, List<String>> aborted(State state, String namespace) {
        Namespace notes = notes(state, namespace);
        Map<String, List<String>> digests = new LinkedHashMap<>();
        notes.keys().stream()
                .filter(id -> !id.equals(PLANNED))
                .sorted(Comparator.comparingLong(
                        id -> notes.get(id).orElseThrow().revision()))
                .forEachOrdered(id -> digests.put(
                        id, notes.get(id).orElseThrow().value().lines().toList()));
        return digests;
    }

    static List<Change> planned(State state, RolloutRecord rollout) {
        return rollout.namespaces().stream()
                .map(namespace -> state.change(SystemNamespaces.rolloutNotes(namespace), PLANNED, rollout.id()))
                .toList();
    }

    /** The changes that remember the candidates of an aborted rollout in that namespace. */
    static List<Change> ofAbort(State state, String id, String namespace) {
        if (state.settings().version() < Rules.ROLLOUT_NOTES) {
            return List.of();
        }
        String place = SystemNamespaces.rolloutNotes(namespace);
        String digests = Rollouts.candidates(state, namespace).entrySet().stream()
                .filter(each -> !Objects.equals(
                        each.getValue(), state.namespace(namespace).value(each.getKey())))
                .map(each -> digest(each.getKey(), each.getValue()))
                .collect(Collectors.joining("\n"));
        Set<String> earlier = aborted(state, namespace).keySet();
        return Stream.concat(
                        earlier.stream()
                                .limit(Math.max(0, earlier.size() + 1 - ABORTED_MAX))
                                .map(oldest -> state.change(place, oldest, null)),
                        Stream.of(state.change(place, id, digests)))
                .toList();
    }

    /** The changes that forget the aborted candidates which that commit makes stable after all. */
    public static List<Change> ofAdopted(State state, List<Change> commit) {
        Map<String, List<Change>> byNamespace =
                commit.stream().collect(Collectors.groupingBy(Change::namespace, TreeMap::new, Collectors.toList()));
        List<Change> changes = new ArrayList<>();
        byNamespace.forEach((namespace, written) -> {
            Map<String, List<String>> aborted = aborted(state, namespace);
            String place = SystemNamespaces.rolloutNotes(namespace);
            if (!aborted.isEmpty() && !byNamespace.containsKey(place)) { // a commit changes each note once
                Set<String> adopted = written.stream()
                        .map(each -> digest(each.key(), each.newValue()))
                        .collect(Collectors.toSet());
                aborted.forEach((id, digests) -> {
                    if (!Collections.disjoint(adopted, digests)) {
                        changes.add(state.change(
                                place,
                                id,
                                digests.stream()
                                        .filter(each -> !adopted.contains(each))
                                        .collect(Collectors.joining("\n"))));
                    }
                });
            }
        });
        return changes;
    }

    private static Namespace notes(State state, String namespace) {
        return (state.settings().version() >= Rules.ROLLOUT_NOTES ? state : State.EMPTY)
                .namespace(SystemNamespaces.rolloutNotes(namespace));
    }
}
