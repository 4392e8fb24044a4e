package dev.confab.internal.replica;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.state.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A state on disk: a whole copy, and the commits that follow it. The copy is written anew when they outgrow it, when they do not lead on
 * from it, as after a snapshot, and when that is asked for. Confined to who writes, but for {@link #renew}.
 */
final class CopyAndCommits {

    /** So many bytes of commits follow a copy at least, however small it is. */
    static final long COMMITS_BYTES_LEAST = 64 << 10;

    private final SnapshotFile file;
    private CommitLog commits = CommitLog.NONE;
    private @Nullable State last;
    private @Nullable Head copied;
    private long commitsBytes;
    private volatile boolean isDue;

    CopyAndCommits(SnapshotFile file) {
        this.file = file;
    }

    Path path() {
        return file.path();
    }

    /** Reads the whole copy. */
    State load(Predicate<State> isForeign) {
        State loaded = file.read(isForeign);
        last = loaded;
        copied = loaded == State.EMPTY ? null : loaded.head();
        return loaded;
    }

    /** From now on commits are appended there; those that were there led to that state. */
    void goOn(State reached, CommitLog following) {
        isDue = reached != last; // how many bytes follow is not known any more
        last = reached;
        commits = following;
    }

    /** The next write is that of a whole copy. Thread-safe. */
    void renew() {
        isDue = true;
    }

    /** Brings that state to disk, if it is not there. */
    void write(State state) throws IOException {
        if (state.head().equals(copied) || state == last && !isDue) {
            return;
        }
        boolean isThere = append(state); // in any case: the history must have the commit with which a copy ends
        if (isDue || !isThere) {
            copy(state);
        }
        last = state;
    }

    private boolean append(State state) {
        long bytes = commits.append(copied == null ? -1 : copied.revision(), state.revision());
        commitsBytes += bytes;
        long bytesMax = Math.min(CommitLog.BYTES_MAX, Math.max(COMMITS_BYTES_LEAST, state.bytes()));
        return bytes != CommitLog.NOT_THERE && commitsBytes <= bytesMax;
    }

    private void copy(State state) throws IOException {
        isDue = false; // before: what comes meanwhile may ask for another
        boolean isWritten = false;
        try {
            file.write(state);
            commits.onCopied(state.revision());
            isWritten = true;
        } finally {
            isDue |= !isWritten;
        }
        copied = state.head();
        commitsBytes = 0;
    }

    /** Writes the whole copy of the last state, or of that one where there is a newer one. */
    void end(@Nullable State newer) throws IOException {
        State state = newer == null ? last : newer;
        if (state != null && state != State.EMPTY) {
            isDue = true;
            write(state);
        }
    }
}
