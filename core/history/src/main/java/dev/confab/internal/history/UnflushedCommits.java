package dev.confab.internal.history;

import dev.confab.internal.state.State;
import java.util.ArrayList;
import java.util.List;

/**
 * The commits that are not on disk yet. Immutable.
 *
 * @param generation in which they were taken in
 * @param goesOn whether they follow what is on disk
 * @param from the revision before the first of them
 * @param fromMillis the time of that one
 * @param awaitsEarlier whether commits from before the first one may come
 */
record UnflushedCommits(
        long generation,
        boolean goesOn,
        long from,
        long fromMillis,
        boolean awaitsEarlier,
        List<RecordLocation.Kept> bodies) {

    /** @param last the revision of the last commit on disk, of that generation; -1 where there is none */
    static UnflushedCommits of(HistoryState historyState, long filedGeneration, long last) {
        HistoryIndex index = historyState.index();
        boolean goesOn = isGoingOn(historyState, filedGeneration, last);
        List<RecordLocation.Kept> bodies = new ArrayList<>();
        long from = goesOn ? last : index.base();
        long fromMillis = index.millisOf(from);
        if (!goesOn && from == 1 && index.body(1) instanceof RecordLocation.Kept founding) {
            // it changed no key and is dropped at once, but without its head nobody could tell that the next one is the
            // right one
            bodies.add(founding);
            from = 0;
            fromMillis = State.EMPTY.time().toEpochMilli();
        }
        long next = from + bodies.size() + 1;
        while (next <= index.last() && index.body(next) instanceof RecordLocation.Kept kept) {
            bodies.add(kept);
            next++;
        }
        return new UnflushedCommits(historyState.generation(), goesOn, from, fromMillis, index.awaitsEarlier(), bodies);
    }

    /** Whether what is known follows what is on disk. */
    static boolean isGoingOn(HistoryState historyState, long filedGeneration, long last) {
        return historyState.generation() == filedGeneration
                && last >= historyState.index().base();
    }

    /**
     * What was written is read from the disk from now on; returns the revision up to which nothing is needed any more, not even to show
     * to what the first commit was added.
     */
    long settle(HistoryIndex index, List<RecordLocation.Filed> filed) {
        for (int i = 0; i < filed.size(); i++) {
            index.move(from + 1 + i, bodies.get(i), filed.get(i));
        }
        return index.base() - 1;
    }
}
