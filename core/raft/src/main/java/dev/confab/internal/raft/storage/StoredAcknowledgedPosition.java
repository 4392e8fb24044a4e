package dev.confab.internal.raft.storage;

import dev.confab.internal.journal.AcknowledgedPosition;
import dev.confab.internal.journal.Journal;
import dev.confab.internal.journal.Position;
import dev.confab.internal.journal.VoteFile;

/** The word of a voter as its files keep it: how far it acknowledged, and that it knows for whom it voted. Confined to the engine's thread. */
record StoredAcknowledgedPosition(Journal journal, VoteFile votes, RaftSnapshots snapshots, DiskGuard disk)
        implements AcknowledgedPositionStore {

    @Override
    public AcknowledgedPosition acknowledgedPosition() {
        AcknowledgedPosition acknowledgedPosition = journal.acknowledgedPosition();
        return votes.isKnown() ? acknowledgedPosition : new AcknowledgedPosition(acknowledgedPosition.atLeast(), false);
    }

    /** The position must be on this disk before it is promised for ever: a promise that no disk keeps can never be met. */
    @Override
    public void settle(Position position) {
        disk.run(() -> {
            journal.force();
            journal.settle(position);
        });
    }

    @Override
    public void force() {
        disk.run(journal::force);
    }

    @Override
    public void settleWithAll(Position position, long highestTerm) {
        disk.run(() -> {
            journal.force();
            journal.settle(position);
            votes.settle(highestTerm);
        });
    }

    @Override
    public Position snapshot() {
        return snapshots.newest();
    }
}
