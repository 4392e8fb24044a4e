package dev.confab.internal.raft;

import dev.confab.internal.journal.AcknowledgedPosition;
import dev.confab.internal.journal.Position;
import dev.confab.internal.raft.storage.AcknowledgedPositionStore;

/** A promise that the test makes. */
final class InMemoryAcknowledgedPosition implements AcknowledgedPositionStore {

    private volatile AcknowledgedPosition acknowledgedPosition;
    private volatile Position snapshot = Position.NONE;

    InMemoryAcknowledgedPosition(AcknowledgedPosition acknowledgedPosition) {
        this.acknowledgedPosition = acknowledgedPosition;
    }

    void snapshot(Position position) {
        snapshot = position;
    }

    /** How far it went is not known any more. */
    void forget(Position atLeast) {
        acknowledgedPosition = new AcknowledgedPosition(atLeast, false);
    }

    @Override
    public AcknowledgedPosition acknowledgedPosition() {
        return acknowledgedPosition;
    }

    @Override
    public void settle(Position position) {
        acknowledgedPosition = new AcknowledgedPosition(position, true);
    }

    @Override
    public Position snapshot() {
        return snapshot;
    }

    @Override
    public void settleWithAll(Position position, long highestTerm) {
        settle(position);
    }

    @Override
    public void force() {}
}
