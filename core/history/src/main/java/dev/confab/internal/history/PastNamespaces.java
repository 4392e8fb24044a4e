package dev.confab.internal.history;

import dev.confab.history.HistoryGoneException;
import dev.confab.history.KeyMove;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rebuilds namespaces as they were, with their order and expiries, for one read. Blocks. */
record PastNamespaces(Values source, RecordReader reading) {

    /** Where the past values of a single namespace come from. */
    interface Values {

        State latest();

        boolean isLabelled(String namespace, long revision);

        /** Throws {@link HistoryGoneException} if the history does not reach back that far. */
        Namespace at(String namespace, long revision) throws IOException;
    }

    Map<String, PastView> views(Map<String, Long> revisions) throws IOException {
        Map<String, PastView> views = new LinkedHashMap<>();
        for (Map.Entry<String, Long> asked : revisions.entrySet()) {
            String name = asked.getKey();
            NamespaceContent then = at(name, asked.getValue());
            views.put(name, PastViewAccess.VIEW.get().create(name, asked.getValue(), then, HistoryDecryptor.NONE));
        }
        return views;
    }

    /** Returns the commits of a page with what they did to the order, the expiries and the schedules. */
    List<PastCommit> withEffects(String namespace, @Nullable String key, List<PastCommit> commits, boolean hasNoHoles)
            throws IOException {
        List<Long> revisions = commits.stream().map(PastCommit::revision).toList();
        Map<Long, List<KeyMove>> moves = key == null ? moves(namespace, revisions, hasNoHoles) : Map.of();
        List<PastCommit> whole = new ArrayList<>(commits.size());
        for (PastCommit commit : commits) {
            Drop drop = Drop.of(reading.recorded(commit.revision()), namespace, source);
            whole.add(new PastCommit(
                    commit.revision(),
                    commit.time(),
                    commit.author(),
                    commit.node(),
                    commit.reason(),
                    commit.changes(),
                    commit.rollbackTo(),
                    commit.rolledBackBy(),
                    moves.getOrDefault(commit.revision(), List.of()),
                    commit.expiries(),
                    drop.keys(),
                    drop.brokenRules()));
        }
        return whole;
    }

    private NamespaceContent at(String namespace, long revision) throws IOException {
        Namespace values = source.at(namespace, revision);
        NamespaceContent present = present(namespace);
        Namespace order = partAt(present.order(), SystemNamespaces.order(namespace), revision);
        // A label keeps the order too, so one without it is from before the first.
        boolean wasSorted = order == null && present.order() != null && source.isLabelled(namespace, revision);
        return new NamespaceContent(
                values,
                wasSorted ? Namespace.of(Map.of()) : order,
                partAt(present.expiries(), SystemNamespaces.expiry(namespace), revision));
    }

    /**
     * Returns the moves of those commits by their revision, as far as the history knows them.
     *
     * @param hasNoHoles whether no commit of the namespace lies between them, so that each can be undone to reach the next
     */
    private Map<Long, List<KeyMove>> moves(String namespace, List<Long> newestFirst, boolean hasNoHoles)
            throws IOException {
        Map<Long, List<KeyMove>> moves = new HashMap<>();
        Namespace order = present(namespace).order();
        if (order == null || (order.size() == 0 && order.revision() == 0)) {
            return moves;
        }
        NamespaceContent after = null;
        for (long revision : newestFirst) {
            try {
                after = after != null && hasNoHoles ? after : at(namespace, revision);
            } catch (HistoryGoneException e) {
                continue;
            }
            NamespaceContent before = new NamespaceContent(
                    undone(after.values(), namespace, revision),
                    after.order() == null ? null : undone(after.order(), SystemNamespaces.order(namespace), revision),
                    null);
            moves.put(revision, before.movesTo(after));
            after = before;
        }
        return moves;
    }

    /** An unchanged part stays the same object, which has its order decoded. */
    private Namespace undone(Namespace after, String name, long revision) throws IOException {
        var replaced = reading.replaced(name, List.of(revision));
        return replaced.isEmpty() ? after : after.with(replaced);
    }

    private NamespaceContent present(String namespace) {
        return NamespaceContent.of(source.latest(), namespace);
    }

    private @Nullable Namespace partAt(@Nullable Namespace present, String name, long revision) throws IOException {
        try {
            return present == null || present.revision() <= revision ? present : source.at(name, revision);
        } catch (HistoryGoneException e) {
            return null;
        }
    }
}
