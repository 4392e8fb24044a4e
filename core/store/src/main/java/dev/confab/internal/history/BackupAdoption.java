package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.DiskFailure;
import dev.confab.internal.state.Commit;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts the commits of a restored backup before a history, as if a peer had sent them. Runs on the disk's thread. */
record BackupAdoption(PeerId node, HistoryStore store) {

    private static final Log log = Log.of(BackupAdoption.class);

    void adopt(Backup backup, @Nullable Commit first) {
        Head head = first == null ? backup.state().head() : first.head();
        backup.labelled().forEach(copy -> store.adopt(copy, head.epoch()));
        List<byte[]> records = new ArrayList<>(backup.records());
        if (first != null) {
            records.add(CommitRecord.of(backup.state(), first).encode());
        }
        try {
            prepend(backup, records);
        } catch (IOException e) {
            DiskFailure.throwIfShortage(e);
            log.warn("[{}] could not store the history of the backup ({}); check that disk", node, e.getMessage());
        }
    }

    private void prepend(Backup backup, List<byte[]> records) throws IOException {
        for (HistoryState.Wanted wanted = wanted(); wanted != null; wanted = wanted()) {
            long end = wanted.upTo() - backup.base();
            if (end > records.size()) {
                return; // this node began with a later snapshot, and asks its peers
            }
            if (end <= 0) {
                store.giveUp(wanted);
                break;
            }
            BackfillBatch batch = batch(backup, records, (int) end);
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

    /** The records before that index: one, or as many as a peer would send. */
    private static BackfillBatch batch(Backup backup, List<byte[]> records, int end) {
        int start = end - 1;
        long bytes = records.get(start).length;
        while (start > 0 && bytes + records.get(start - 1).length <= PeerReads.ANSWER_BYTES_MAX) {
            bytes += records.get(--start).length;
        }
        long before = backup.base() + start;
        Head head = new Head(Head.EMPTY.epoch(), before, Head.EMPTY.chain()); // only the revision is stored
        return new BackfillBatch(
                head, start == 0 ? backup.baseMillis() : backup.millisOf(before), records.subList(start, end));
    }
}
