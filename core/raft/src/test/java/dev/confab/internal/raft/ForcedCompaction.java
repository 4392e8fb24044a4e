package dev.confab.internal.raft;

import dev.confab.internal.raft.engine.GuardedRaftContext;
import dev.confab.internal.raft.storage.RaftJournal;

/** Compacts the log of a ledger without waiting for its files to fill. */
final class ForcedCompaction {

    private ForcedCompaction() {}

    /** Takes a snapshot, drops the files of the log below it, and ends the last file, so that the next call drops that too. */
    static void start(RaftLedger ledger) {
        GuardedRaftContext context = ledger.context();
        context.getThreadContext().execute(() -> {
            context.compact();
            ((RaftJournal) context.getLog()).endFile();
        });
    }
}
