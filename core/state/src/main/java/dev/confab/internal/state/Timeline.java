package dev.confab.internal.state;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.model.Token;
import java.util.List;
import java.util.function.Predicate;

/**
 * Says where a position lies, seen from one state. Replicas, clients, listeners, tokens and waits all ask here.
 *
 * <p>A <em>history</em> is an epoch together with its {@link Continuations}. A founding, a restore and a recovery each begin another one,
 * in which the revisions of the one before may stand for other commits. Immutable.
 */
public record Timeline(State state) {

    /** Where a position lies. */
    public enum Place {
        /** The state has all commits up to it. */
        REACHED,
        /** In the state's epoch, at a later revision. */
        AHEAD,
        /** In an epoch with a higher counter, which may continue or replace the state's. */
        LATER_EPOCH,
        /** In a history that a restore or a recovery has replaced by the state's. */
        REPLACED,
        /** In another history of this cluster that the state must not replace, such as one with the same counter and another id. */
        RIVAL,
        OTHER_CLUSTER;

        public boolean isInHistory() {
            return this == REACHED || this == AHEAD;
        }

        /** Whether a node can still get there. */
        public boolean isYetToCome() {
            return this == AHEAD || this == LATER_EPOCH;
        }

        /** Whether the state has all commits up to it. */
        public boolean isReached() {
            return this == REACHED;
        }

        /** Whether the state may take the place of a node's copy at that position. */
        public boolean isReachedOrReplaced() {
            return this == REACHED || this == REPLACED;
        }
    }

    public Place locate(Token token) {
        if (token.revision() > 0 && state.revision() > 0 && !Tokens.isOf(token, state.settings())) {
            return Place.OTHER_CLUSTER;
        }
        return locate(token.epochCounter(), epoch -> (int) epoch.id() == token.epochMark(), token.revision());
    }

    public Place locate(State other) {
        return other.settings().isAnotherClusterThan(state.settings()) ? Place.OTHER_CLUSTER : locate(other.head());
    }

    /** For a head of the state's own cluster. */
    public Place locate(Head head) {
        return locate(head.epoch(), head.revision());
    }

    /** For an epoch of the state's own cluster. */
    public Place locate(Epoch epoch, long revision) {
        return locate(epoch.counter(), epoch::equals, revision);
    }

    /** For the position of a listener, whose epoch is a {@link ListenerEpoch}. */
    public Place locateListener(long epoch, long revision) {
        long cluster = ListenerEpoch.clusterBits(epoch);
        return state.revision() > 0 && cluster != ListenerEpoch.clusterBits(ListenerEpoch.of(state))
                ? Place.OTHER_CLUSTER
                : locate(epoch - cluster, any -> true, revision);
    }

    private Place locate(long counter, Predicate<Epoch> hasId, long revision) {
        if (revision == 0 || state.revision() == 0) {
            return revision == 0 ? Place.REACHED : Place.AHEAD;
        }
        Epoch own = state.head().epoch();
        if (counter > own.counter()) {
            return Place.LATER_EPOCH;
        } else if (counter < own.counter()) {
            return locateEarlier(counter, hasId, revision);
        } else if (!hasId.test(own)) {
            return Place.RIVAL;
        }
        return revision <= state.revision() ? Place.REACHED : Place.AHEAD;
    }

    private Place locateEarlier(long counter, Predicate<Epoch> hasId, long revision) {
        List<Head> ends = Continuations.ends(state);
        for (Head end : ends) {
            if (end.epoch().counter() == counter && hasId.test(end.epoch()) && revision <= end.revision()) {
                return Place.REACHED;
            }
        }
        return ends.size() < Continuations.KEPT_MAX && counter < firstEpoch().counter() ? Place.REPLACED : Place.RIVAL;
    }

    /** The epoch with which the state's history began. Two states that share it can have parted only by continuations. */
    public Epoch firstEpoch() {
        List<Head> ends = Continuations.ends(state);
        return (ends.isEmpty() ? state.head() : ends.get(ends.size() - 1)).epoch();
    }

    /** Whether one of the two states has all commits of the other. */
    public boolean isSameHistoryAs(State other) {
        return locate(other).isInHistory() || new Timeline(other).locate(state).isInHistory();
    }
}
