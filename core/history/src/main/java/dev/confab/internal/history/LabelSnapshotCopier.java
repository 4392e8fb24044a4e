package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.DiskFailure;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes the labelled copies that {@link LabelSnapshots} wants, and brings them to disk and back. Thread-safe; blocks on the disk, without the history's
 * lock.
 */
final class LabelSnapshotCopier {

    private static final Log log = Log.of(LabelSnapshotCopier.class);

    private final PeerId node;
    private final LockedHistoryState lockedHistoryState;
    private boolean isCutShort;

    LabelSnapshotCopier(PeerId node, LockedHistoryState lockedHistoryState) {
        this.node = node;
        this.lockedHistoryState = lockedHistoryState;
    }

    /** Copies the revisions that were labelled since, before what they are made of is dropped. */
    synchronized void copy() {
        if (isCutShort) {
            lockedHistoryState.change(HistoryState::followLabels);
        }
        isCutShort = true;
        LabelSnapshots.Order order = lockedHistoryState.look(
                historyState -> historyState.labelSnapshots().takeWanted());
        try (RecordReader reading = order.recordReader()) {
            order.copies().forEach(wanted -> copy(wanted, reading));
        }
        isCutShort = false;
    }

    private void copy(LabelSnapshots.Wanted wanted, RecordReader reading) {
        try {
            LabelSnapshot labelSnapshot = wanted.read(reading);
            lockedHistoryState.change(
                    historyState -> historyState.labelSnapshots().copied(labelSnapshot, historyState.latest()));
        } catch (IOException e) {
            DiskFailure.throwIfShortage(e);
            log.warn(
                    "[{}] could not copy a labelled revision, which goes with the rest: {} ({}); check that disk",
                    node,
                    wanted.present().place(),
                    e.getMessage());
        }
    }

    /** Takes over what the last run left in those files. */
    void load(HistorySegments files) throws IOException {
        files.loadLabelled((labelSnapshot, file) -> lockedHistoryState.change(
                historyState -> historyState.labelSnapshots().load(labelSnapshot, file, historyState.latest())));
    }

    /** Writes those that are not on disk yet, and deletes those that nobody needs any more. */
    void write(HistorySegments files) throws IOException {
        copy();
        List<LabelSnapshot> unfiled = lockedHistoryState.lookBack(
                historyState -> historyState.labelSnapshots().unfiled());
        for (LabelSnapshot labelSnapshot : unfiled) {
            Path file = files.write(labelSnapshot);
            lockedHistoryState.change(
                    historyState -> historyState.labelSnapshots().copies().filed(labelSnapshot, file));
        }
        files.delete(lockedHistoryState.lookBack(
                historyState -> historyState.labelSnapshots().copies().takeUnneeded()));
    }
}
