package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.CommitLog;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * On a node without a history: keeps the commits since the last copy on disk, in the files of a history, and deletes them with the next
 * copy. If one is missing, {@link #append} asks for a copy. {@link #add} is thread-safe; the rest is confined to the writer of the copy.
 */
final class CommitTail implements CommitLog {

    private static final Log log = Log.of(CommitTail.class);

    /** Beyond this, a whole copy is written instead. */
    private static final long WAITING_BYTES_MAX = 10 << 20;

    /** What a change holds on to besides its value: its objects, and the parts of the state that it copied. */
    private static final int CHANGE_BYTES = 1 << 10;

    private final PeerId node;
    private final HistorySegments files;
    private final Deque<ReplicaStep> waiting = new ArrayDeque<>(); // guarded by this
    private long waitingBytes; // guarded by this

    CommitTail(PeerId node, HistorySegments files) {
        this.node = node;
        this.files = files;
    }

    /** Does not block. */
    synchronized void add(ReplicaStep step) {
        if (step.commit() == null || waitingBytes > WAITING_BYTES_MAX) {
            waiting.clear();
            waitingBytes = 0;
        } else {
            waiting.add(step);
            waitingBytes += heapBytes(step);
        }
    }

    private static long heapBytes(ReplicaStep step) {
        long bytes = 0;
        for (Change change : Objects.requireNonNull(step.commit()).changes()) {
            bytes += CHANGE_BYTES + change.value().orElse("").length();
        }
        return Math.max(CHANGE_BYTES, bytes);
    }

    @Override
    public long append(long copy, long upTo) {
        List<ReplicaStep> steps = take(upTo);
        long from = Math.max(copy, files.last());
        if (copy < 0 || steps.isEmpty() || steps.get(0).after().revision() != from + 1 || upTo - from != steps.size()) {
            return NOT_THERE;
        }
        try {
            long before = files.writtenBytes();
            write(steps);
            return files.writtenBytes() - before;
        } catch (IOException e) {
            log.debug("[{}] could not append commits to its copy, and writes a whole one", node, e);
            return NOT_THERE;
        }
    }

    private void write(List<ReplicaStep> steps) throws IOException {
        List<RecordLocation.Kept> bodies =
                steps.stream().map(CommitTail::encode).toList();
        for (int written = 0; written < steps.size(); ) {
            State before = Objects.requireNonNull(steps.get(written).before());
            written += files.append(
                            before.revision(), before.time().toEpochMilli(), bodies.subList(written, bodies.size()))
                    .size();
        }
    }

    private static RecordLocation.Kept encode(ReplicaStep step) {
        return new RecordLocation.Kept(
                CommitRecord.of(Objects.requireNonNull(step.before()), Objects.requireNonNull(step.commit()))
                        .encode());
    }

    private synchronized List<ReplicaStep> take(long upTo) {
        List<ReplicaStep> steps = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.getFirst().after().revision() <= upTo) {
            waitingBytes -= heapBytes(waiting.getFirst());
            steps.add(waiting.remove());
        }
        return steps;
    }

    @Override
    public void onCopied(long revision) {
        try {
            files.clear();
        } catch (IOException e) {
            log.debug("[{}] could not delete the commits before its copy; the next append tries again", node, e);
        }
    }
}
