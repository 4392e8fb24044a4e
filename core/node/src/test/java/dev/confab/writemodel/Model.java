package dev.confab.writemodel;

import dev.confab.history.AuditEntry;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The state of all namespaces after each commit. Not thread-safe. */
final class Model {

    private final NavigableMap<Long, Map<Space, Content>> states = new TreeMap<>();
    private final NavigableMap<Long, Instant> times = new TreeMap<>();

    /** Begins with the commit that gave {@link Space#ORDERED} these values. The other namespaces are empty. */
    Model(AuditEntry first, Map<String, String> ordered) {
        Map<Space, Content> state = new EnumMap<>(Space.class);
        for (Space space : Space.values()) {
            state.put(space, new Content(space == Space.SEALED, first.revision()));
        }
        state.get(Space.ORDERED).importInOrder(ordered);
        commit(first, state);
    }

    void commit(AuditEntry entry, Map<Space, Content> state) {
        states.put(entry.revision(), state);
        times.put(entry.revision(), entry.time());
    }

    /** Returns a copy of the newest state, whose changes get that revision. */
    Map<Space, Content> draft(long revision) {
        Map<Space, Content> draft = new EnumMap<>(Space.class);
        states.lastEntry().getValue().forEach((space, content) -> draft.put(space, content.copy(revision)));
        return draft;
    }

    long revision() {
        return states.lastKey();
    }

    List<Long> revisions() {
        return List.copyOf(states.keySet());
    }

    Content at(long revision, Space space) {
        return states.floorEntry(revision).getValue().get(space);
    }

    Content newest(Space space) {
        return at(revision(), space);
    }

    Instant timeOf(long revision) {
        return times.get(revision);
    }

    /** Several commits can have the same time; the last one counts. */
    long revisionAt(Instant time) {
        return times.descendingKeySet().stream()
                .filter(revision -> !timeOf(revision).isAfter(time))
                .findFirst()
                .orElseThrow();
    }
}
