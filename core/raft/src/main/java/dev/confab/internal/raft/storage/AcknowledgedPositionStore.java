package dev.confab.internal.raft.storage;

import dev.confab.internal.journal.AcknowledgedPosition;
import dev.confab.internal.journal.Position;

/** What a voter's storage knows of the voter's word, beyond the log. Called on the engine's thread; must not block for long. */
public interface AcknowledgedPositionStore {

    /** How far this voter has acknowledged. */
    AcknowledgedPosition acknowledgedPosition();

    /** It was not known how far; now it is known to be this far and no further. */
    void settle(Position position);

    /**
     * All other voters have said how far they are: this far and no further, and none of them stood in a term above that one.
     * Ends also the doubt about a vote that was lost.
     */
    void settleWithAll(Position position, long highestTerm);

    /** Makes durable all that this voter has, before it tells others how far it is. */
    void force();

    /** The (term, index) of the newest snapshot, which the engine's own snapshots do not carry; NONE where there is none. */
    Position snapshot();
}
