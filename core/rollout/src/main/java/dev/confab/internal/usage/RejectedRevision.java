package dev.confab.internal.usage;

import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.settings.Rejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Why an application has not applied a revision. Immutable.
 *
 * @param revision 0 if no commit is at fault, as for an override
 * @param key the one at fault; empty if the reason alone names it
 */
public record RejectedRevision(long revision, String key, String reason) {

    static final int COUNT_MAX = 50;

    private static final int TEXT_CHARS_MAX = 400;
    static final int TEXT_BYTES_MAX = 3 * TEXT_CHARS_MAX;

    /** How many of its newest revisions a client examines, besides those that wrote a rejected value. */
    private static final int EXAMINED_MAX = 200;

    /** Asks the settings, the beans, the listeners and the decryption about a revision with those changes. Not on the node loop. */
    static Optional<RejectedRevision> find(ReadPath reads, long revision, List<Change> changes) {
        return reads.settings()
                .usage()
                .rejected(revision, changes)
                .or(() -> reads.settings().beans().of(revision, changes))
                .or(() -> reads.settings().listenerRejections().of(revision, changes))
                .map(rejection -> of(revision, rejection))
                .or(() -> reads.failureAt(revision)
                        .map(failure -> new RejectedRevision(revision, "", String.valueOf(failure.getMessage()))));
    }

    /** All that a client rejects, the newest first. Not on the node loop. */
    static List<RejectedRevision> all(ReadPath reads, List<String> layers) {
        List<Rejection> present = reads.settings().rejected();
        if (present.isEmpty() && reads.unopenedCount() == 0) {
            return List.of();
        }
        Stream<RejectedRevision> heldBack = changes(reads.position(), layers).descendingMap().entrySet().stream()
                .limit(EXAMINED_MAX)
                .flatMap(commit -> find(reads, commit.getKey(), commit.getValue()).stream());
        return Stream.concat(present.stream().map(one -> of(one.revision(), one)), heldBack)
                .distinct()
                .sorted(Comparator.comparingLong(RejectedRevision::revision)
                        .reversed()
                        .thenComparing(RejectedRevision::reason))
                .limit(COUNT_MAX)
                .toList();
    }

    static RejectedRevision of(long revision, Rejection rejection) {
        return new RejectedRevision(revision, rejection.key(), rejection.toString());
    }

    /** A client gets no commits, but each value and each removal names the revision that made it. */
    private static NavigableMap<Long, List<Change>> changes(State state, List<String> layers) {
        NavigableMap<Long, List<Change>> byRevision = new TreeMap<>();
        for (String layer : layers) {
            for (String name : List.of(layer, SystemNamespaces.order(layer))) {
                Namespace namespace = state.namespace(name);
                namespace.forEach((key, value) -> byRevision
                        .computeIfAbsent(value.revision(), first -> new ArrayList<>())
                        .add(new Change(name, key, value.version(), value.value())));
                namespace
                        .tombstones()
                        .forEach((key, removal) -> byRevision
                                .computeIfAbsent(removal.revision(), first -> new ArrayList<>())
                                .add(new Change(name, key, removal.version(), null)));
            }
        }
        return byRevision;
    }

    void write(WireWriter writer) {
        writer.writeVarLong(revision).writeString(cut(key)).writeString(cut(reason));
    }

    static RejectedRevision read(WireReader reader) {
        return new RejectedRevision(
                reader.readVarLong(), reader.readString(TEXT_BYTES_MAX), reader.readString(TEXT_BYTES_MAX));
    }

    /** Returns as much of that text as fits into a report. */
    static String cut(String text) {
        if (text.length() <= TEXT_CHARS_MAX) {
            return text;
        }
        int end = TEXT_CHARS_MAX - 3;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "...";
    }
}
