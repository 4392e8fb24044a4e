package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.DiskFailure;
import dev.confab.internal.state.Commit;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts the commits of a restored backup before a history, as if a peer had sent them. Runs on the disk's thread. */
record BackupAdoption(PeerId node, HistoryStore store) {

    private static final Log log = Log.of(BackupAdoption.class);

    void adopt(Backup backup, @Nullable Commit first) {
        Head head = first == null ? backup.state().head() : first.head();
        long unflushedBytes = 0;
        try {
            for (byte[] copy : backup.labelled()) {
                store.adopt(LabelSnapshot.decode(copy), head.epoch());
                unflushedBytes += copy.length;
                if (unflushedBytes > HistoryStore.UNFLUSHED_BYTES_MAX) {
                    store.flush();
                    unflushedBytes = 0;
                }
            }
            prepend(backup, first);
        } catch (IOException | UncheckedIOException e) {
            DiskFailure.throwIfShortage(e);
            log.warn("[{}] could not store the history of the backup ({}); check that disk", node, e.getMessage());
        }
        backup.close();
    }

    private void prepend(Backup backup, @Nullable Commit first) throws IOException {
        for (HistoryState.Wanted wanted = wanted(); wanted != null; wanted = wanted()) {
            long end = wanted.upTo() - backup.base();
            if (end > backup.records().size() + (first == null ? 0 : 1)) {
                return; // this node began with a later snapshot, and asks its peers
            }
            if (end <= 0) {
                store.giveUp(wanted);
                break;
            }
            BackfillBatch batch = batch(backup, first, (int) end);
            store.prepend(
                    wanted,
                    batch,
                    batch.records().stream().map(CommitRecord::decode).toList());
            if (store.isClosed()) {
                return;
            }
        }
        store.settle();
    }

    private HistoryState.@Nullable Wanted wanted() {
        return store.look(HistoryState::wanted).orElse(null);
    }

    /** The records before that index: about as many as a peer would send. */
    private static BackfillBatch batch(Backup backup, @Nullable Commit first, int end) {
        Deque<byte[]> records = new ArrayDeque<>();
        for (int i = end - 1, bytes = 0; i >= 0 && bytes < PeerReads.ANSWER_BYTES_MAX; i--) {
            records.addFirst(
                    first != null && i == backup.records().size()
                            ? CommitRecord.of(backup.state(), first).encode()
                            : backup.records().get(i));
            bytes += records.getFirst().length;
        }
        long before = backup.base() + end - records.size();
        Head head = new Head(Head.EMPTY.epoch(), before, Head.EMPTY.chain()); // only the revision is stored
        return new BackfillBatch(head, backup.millisOf(before), List.copyOf(records));
    }
}
