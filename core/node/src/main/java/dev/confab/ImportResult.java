package dev.confab;

import dev.confab.internal.history.NamespaceContent;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.Tokens;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.Finding;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What became of an import. Immutable.
 *
 * @param outcome committed, or unchanged where the namespace held these values already
 * @param difference what the commit changed; absent where this node no longer knows the commit by itself, as when it
 *     reached the revision by a snapshot
 * @param token the place of the commit, or, where nothing changed, that of this node's view, which holds the values
 */
public record ImportResult(Outcome outcome, Optional<Difference> difference, Token token) {

    /** The warnings of the write. Those with the code {@code emergency-step} name the keys that were left as they are. */
    public List<Finding> findings() {
        return outcome.findings();
    }

    static ImportResult of(Replica replica, Outcome outcome, NamespaceImport imported) {
        if (!(outcome instanceof Outcome.Committed committed)) {
            return new ImportResult(outcome, Optional.of(Difference.NONE), Tokens.of(replica.state()));
        }
        State state = replica.state();
        Optional<Difference> difference = replica.after(committed.revision() - 1, Long.MAX_VALUE)
                .filter(commits -> !commits.isEmpty())
                .map(commits -> withEffects(
                        difference(commits.get(0), imported.values()), state, imported.namespace(), commits));
        return new ImportResult(outcome, difference, committed.token());
    }

    /** Adds the moves and expiries of the first of the commits. The state may have later ones already. */
    private static Difference withEffects(
            Difference values, State state, String namespace, List<RecentCommit> commits) {
        State after = state;
        for (int i = commits.size() - 1; i > 0; i--) {
            after = commits.get(i).revision() > state.revision()
                    ? after
                    : commits.get(i).undoneIn(after);
        }
        NamespaceContent old = NamespaceContent.of(commits.get(0).undoneIn(after), namespace);
        NamespaceContent now = NamespaceContent.of(after, namespace);
        return values.withEffects(old.movesTo(now), old.expiriesTo(now));
    }

    /** @param values as they were given; the commit may have them encrypted */
    private static Difference difference(RecentCommit recent, Map<String, String> values) {
        Commit commit = recent.commit();
        List<Change> changes = commit.changes();
        SortedMap<String, String> added = new TreeMap<>();
        SortedMap<String, String> changed = new TreeMap<>();
        SortedSet<String> removed = new TreeSet<>();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            if (SystemNamespaces.isReserved(change.namespace())) {
                continue; // the end of a temporary value or of a rollout
            }
            boolean isNew = recent.replaced(i).isEmpty();
            change.value()
                    .ifPresentOrElse(
                            value -> (isNew ? added : changed).put(change.key(), asGiven(change.key(), value, values)),
                            () -> removed.add(change.key()));
        }
        return new Difference(added, changed, removed, List.of(), List.of());
    }

    private static String asGiven(String key, String stored, Map<String, String> values) {
        return SealedText.isSealed(stored) ? values.getOrDefault(key, stored) : stored;
    }
}
