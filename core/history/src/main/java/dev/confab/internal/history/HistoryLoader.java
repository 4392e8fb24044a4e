package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.DiskFailure;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.io.IOException;

/** Takes over what the last run left in the files of a history. Confined to who writes there; blocks on the disk. */
record HistoryLoader(
        PeerId node, LockedHistoryState lockedHistoryState, LabelSnapshotCopier labelled, BoundsCheck boundsCheck)
        implements HistorySegments.Reader {

    /** What is known when the files lead nowhere. */
    static final long NO_GENERATION = -1;

    private static final Log log = Log.of(HistoryLoader.class);

    /** Returns of which generation the files are; {@link #NO_GENERATION} where they do not lead to the latest state. */
    long load(HistorySegments files) {
        State latest = lockedHistoryState.lookBack(HistoryState::latest);
        try {
            labelled.load(files);
            if (files.load(latest.head(), this)) {
                boundsCheck.warnIfExceeded(latest);
                return lockedHistoryState.lookBack(HistoryState::generation);
            }
            if (latest.revision() > 0) {
                log.info(
                        "[{}] its history begins anew at revision={}: what is on disk, if anything, does not lead there",
                        node,
                        latest.revision());
            }
        } catch (IOException | RuntimeException e) {
            DiskFailure.throwIfShortage(e);
            lockedHistoryState.change(HistoryState::beginAtLatest);
            log.warn(
                    "[{}] could not read its history ({}), which begins anew at revision={}; check that disk",
                    node,
                    e.getMessage(),
                    latest.revision(),
                    DiskFailure.trace(e));
        }
        return NO_GENERATION;
    }

    @Override
    public void begin(long base, long baseMillis, boolean wantsEarlier) {
        lockedHistoryState.change(historyState -> historyState.beginAt(base, baseMillis, wantsEarlier));
    }

    @Override
    public void record(CommitRecord commitRecord, RecordLocation body) {
        lockedHistoryState.change(historyState -> {
            historyState.index().add(commitRecord, body);
            boundsCheck.add(historyState.generation(), commitRecord.commit(), body, historyState.latest());
        });
    }
}
