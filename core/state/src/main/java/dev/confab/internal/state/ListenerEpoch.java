package dev.confab.internal.state;

import dev.confab.gossip.wire.Epoch;

/**
 * An epoch as the one number that listeners store. That is its counter, since a restore or a recovery uses none twice. A cluster that was
 * founded from a backup counts from 1 again, so its mark is in the upper 32 bits. Pure.
 */
public final class ListenerEpoch {

    private ListenerEpoch() {}

    public static long of(State state) {
        long counter = state.head().epoch().counter();
        if (!Continuations.isFoundedFromBackup(state)) {
            return counter;
        }
        long mark = (Tokens.of(state).cluster() & Integer.MAX_VALUE) | 1; // positive, and never 0
        return (mark << Integer.SIZE) | counter;
    }

    /** For another epoch of the cluster that a known number is of. */
    public static long withCounter(long known, Epoch epoch) {
        return clusterBits(known) | epoch.counter();
    }

    static long clusterBits(long number) {
        return number >>> Integer.SIZE << Integer.SIZE;
    }
}
