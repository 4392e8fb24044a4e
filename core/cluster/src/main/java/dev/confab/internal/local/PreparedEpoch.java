package dev.confab.internal.local;

import dev.confab.gossip.wire.Head;
import org.jspecify.annotations.Nullable;

/**
 * The epoch that a restore or a recovery has prepared in a data directory, as of the node's start. Until its first commit the node's copy is
 * still of the old epoch, and looks as if it only lagged behind the peers whose commits the operator has given up. Immutable.
 *
 * @param counter 0 if there is none
 * @param wasStarted whether the node has run in it before
 */
public record PreparedEpoch(long counter, boolean wasStarted) {

    public static final PreparedEpoch NONE = new PreparedEpoch(0, true);

    /** A continuation does not count: it gives up no commit. */
    public static PreparedEpoch in(@Nullable DataDirectory directory) {
        if (directory == null) {
            return NONE;
        }
        Identity identity = directory.identity();
        boolean isContinuation = directory
                .closedFile()
                .get()
                .filter(closed -> closed.next().counter() == identity.epoch())
                .isPresent();
        return identity.epoch() > 1 && identity.ownFounding().isPresent() && !isContinuation
                ? new PreparedEpoch(identity.epoch(), identity.hasLedger())
                : NONE;
    }

    /** Whether the node accepts a peer's head. Before the epoch's first commit it accepts none; after a restart it accepts the new epoch, since it may have lost its copy. */
    public boolean accepts(Head own, Head offered) {
        return own.epoch().counter() >= counter
                || (wasStarted && offered.epoch().counter() >= counter);
    }
}
