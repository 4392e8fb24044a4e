package dev.confab.internal.raft;

/** Lets the proof machine force snapshots: each call has one taken that stands for what was there at the call before. */
public final class SnapshotNow {

    private SnapshotNow() {}

    public static void take(RaftLedger ledger) {
        ledger.compact();
    }
}
