package dev.confab.history;

import dev.confab.internal.history.Effects;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A commit as it is remembered: what it did to the keys that were asked for, others left out. Immutable.
 *
 * @param time by the log
 * @param author for whom it was done
 * @param node the node that asked for it
 * @param reason why; may be empty
 * @param changes sorted by key
 * @param rollbackTo the revision to which it rolled this namespace back, or some keys of it; absent where it is no rollback
 * @param rolledBackBy the first rollback that undid it, or some of it, as far as this node remembers
 */
public record PastCommit(
        long revision,
        Instant time,
        String author,
        String node,
        String reason,
        List<KeyStep> changes,
        OptionalLong rollbackTo,
        OptionalLong rolledBackBy) {

    public PastCommit {
        changes = List.copyOf(changes);
    }

    /** As {@link Comparison#moves}; a commit may have these and no {@link #changes}. None in the history of one key. */
    public List<KeyMove> moves() {
        return Effects.of(this).moves();
    }

    /** As {@link Comparison#expiries}. In the history of a namespace, a commit may have these and no {@link #changes}. */
    public List<ExpiryChange> expiries() {
        return Effects.of(this).expiries();
    }

    /**
     * The keys of this namespace that a scheduled change was to write, if this commit dropped it; sorted. It then has no {@link #changes},
     * and its reason says why. The history of one key does not have such commits.
     */
    public List<String> droppedKeys() {
        return Effects.of(this).drop().keys();
    }

    /** The targets of this namespace's rules that the dropped change broke; sorted. Rules for whole lists are left out. */
    public List<String> brokenRules() {
        return Effects.of(this).drop().brokenRules();
    }

    /**
     * What became of one key. Immutable.
     *
     * @param version the key's version after it
     * @param oldValue absent where the key did not exist
     * @param newValue absent where it was removed
     */
    public record KeyStep(String key, long version, Optional<String> oldValue, Optional<String> newValue) {

        /** Key and version; values stay out of logs. */
        @Override
        public String toString() {
            return (newValue.isEmpty() ? "remove " : "put ") + key + "@" + version;
        }
    }
}
