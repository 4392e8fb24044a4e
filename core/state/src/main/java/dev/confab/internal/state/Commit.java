package dev.confab.internal.state;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.state.codec.Canonical;
import dev.confab.model.ChainMismatchException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One step of the configuration's history, agreed on by a majority. Old values are not in it: they are in the state to
 * which it is applied. Immutable.
 *
 * @param head where it leaves the history: epoch, revision, chain hash
 * @param time from the log, never from a reader's clock; never goes back
 * @param cause who asked for it, and why
 * @param changes at most one per key
 * @param newSettings what the cluster agreed on as a whole, or null where this commit does not change it
 */
public record Commit(
        Head head,
        Instant time,
        Cause cause,
        List<Change> changes,
        @Nullable ClusterSettings newSettings) {

    public Commit {
        changes = List.copyOf(changes);
    }

    public long revision() {
        return head.revision();
    }

    /**
     * Does nothing where this is the commit after that head, by epoch, revision and chain.
     *
     * @throws ChainMismatchException where it is not
     */
    public void requireFollows(Head before) {
        Canonical.requireFollows(before, this);
    }

    /** Whether it changes a namespace whose name matches. */
    public boolean touches(Predicate<String> namespace) {
        for (int i = 0; i < changes.size(); i++) {
            if (namespace.test(changes.get(i).namespace())) {
                return true;
            }
        }
        return false;
    }

    /** Its changes by namespace, in the order of the first change of each. Do not modify the result. */
    public Map<String, List<Change>> changesByNamespace() {
        if (changes.size() == 1) { // nearly all commits
            return Map.of(changes.get(0).namespace(), changes);
        }
        Map<String, List<Change>> grouped = new LinkedHashMap<>();
        for (Change change : changes) {
            grouped.computeIfAbsent(change.namespace(), name -> new ArrayList<>())
                    .add(change);
        }
        return grouped;
    }

    /** For whom it was done. */
    public String author() {
        return cause.author();
    }

    /** Why; may be empty. */
    public String reason() {
        return cause.reason();
    }

    public Optional<ClusterSettings> settings() {
        return Optional.ofNullable(newSettings);
    }
}
