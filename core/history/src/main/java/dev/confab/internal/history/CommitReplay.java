package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.model.ChainMismatchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Brings a copy of the configuration up to date with the commits that follow it in the files of a history. Confined to one thread. */
final class CommitReplay {

    private static final Log log = Log.of(CommitReplay.class);

    private State state;

    private CommitReplay(State copy) {
        this.state = copy;
    }

    /**
     * Returns where the commits in that directory lead from the copy; the copy itself where none follows it. Blocks on the disk; writes
     * nothing.
     */
    static State after(State copy, Path directory, PeerId node) {
        CommitReplay following = new CommitReplay(copy);
        if (copy.revision() == 0) {
            return copy; // none: what is there may be of before the directory was emptied
        }
        try {
            List<Path> paths = HistorySegments.paths(directory, SegmentFile.SUFFIX);
            int first = paths.size() - 1;
            while (first > 0 && SegmentFile.base(paths.get(first)) > copy.revision()) {
                first--;
            }
            for (Path path : paths.subList(Math.max(0, first), paths.size())) {
                SegmentFile.read(path, (body, offset) -> following.take(body));
            }
        } catch (IOException | MalformedException | ChainMismatchException e) {
            log.info(
                    "[{}] starts at revision={}: the later commits on disk cannot be used ({}); the rest comes from the ledger or from"
                            + " peers",
                    node,
                    following.state.revision(),
                    e.toString());
        }
        return following.state;
    }

    private void take(byte[] body) {
        long revision = CommitRecord.head(body).revision();
        if (revision > state.revision()) {
            Commit commit = CommitRecord.decode(body).commit();
            state = state.apply(commit);
        }
    }
}
