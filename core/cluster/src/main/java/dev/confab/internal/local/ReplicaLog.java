package dev.confab.internal.local;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.broadcast.Entry;
import dev.confab.internal.gossip.broadcast.EntryLog;
import dev.confab.internal.gossip.broadcast.EntrySnapshot;
import dev.confab.internal.gossip.broadcast.SnapshotBytes;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.state.codec.CommitCodec;
import dev.confab.internal.state.codec.StateCodec;
import dev.confab.model.ChainMismatchException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The replica as the broadcast sees it: commits as opaque entries, the state as a snapshot. Confined to the node loop. */
public record ReplicaLog(Replica replica, ClusterBinding clusterBinding, PreparedEpoch prepared, RivalEpoch rival)
        implements EntryLog {

    @Override
    public Head head() {
        return replica.state().head();
    }

    @Override
    public Optional<List<Entry>> after(long revision, int bytesMax) {
        return replica.after(revision, bytesMax)
                .map(commits -> commits.stream()
                        .map(commit -> new Entry(commit.head(), commit.bytes()))
                        .toList());
    }

    /** What a peer sent may be anything: bytes that are no commit, or not the one its head names, contradict the log. */
    @Override
    public Result offer(Entry entry) {
        if (entry.head().equals(head()) || !accepts(entry.head())) {
            return Result.KNOWN;
        }
        try {
            Commit commit = CommitCodec.decode(entry.bytes());
            if (!commit.head().equals(entry.head())) {
                return Result.CLASH;
            }
            return switch (replica.offer(commit, entry.bytes())) {
                case APPLIED -> Result.APPLIED;
                case KNOWN -> Result.KNOWN;
                case GAP -> Result.GAP;
                case CLASH -> Result.CLASH;
            };
        } catch (MalformedException e) {
            return Result.CLASH;
        }
    }

    /** The hash covers the decoded commit, so the bytes, which are stored and passed on, must be its very encoding. */
    @Override
    public boolean isContinuedBy(List<Entry> entries) {
        Head before = head();
        try {
            for (Entry entry : entries) {
                Commit commit = CommitCodec.decode(entry.bytes());
                commit.requireFollows(before);
                if (!commit.head().equals(entry.head()) || !Arrays.equals(CommitCodec.encode(commit), entry.bytes())) {
                    return false;
                }
                before = commit.head();
            }
            return true;
        } catch (MalformedException | ChainMismatchException | IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public boolean includes(Head earlier) {
        return new Timeline(replica.state()).locate(earlier).isReached();
    }

    @Override
    public boolean accepts(Head offered) {
        return prepared.accepts(head(), offered) && !rival.has(offered);
    }

    @Override
    public boolean isRival(Head other) {
        return replica.isRival(other);
    }

    @Override
    public EntrySnapshot snapshot() {
        State state = replica.state();
        SnapshotBytes bytes = new SnapshotBytes();
        try {
            StateCodec.write(state, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it writes to memory
        }
        return new EntrySnapshot(state.head(), bytes);
    }

    @Override
    public boolean install(EntrySnapshot snapshot) {
        try {
            State state =
                    StateCodec.read(snapshot.bytes().read(), snapshot.bytes().length());
            return state.head().equals(snapshot.head())
                    && accepts(state.head())
                    && !clusterBinding.isForeign(state)
                    && !rival.refuses(state, Instant.now())
                    && replica.jump(state);
        } catch (MalformedException | IOException e) {
            return false;
        }
    }
}
