package dev.confab.internal.voters;

import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Why a starting node is not ready. Each reason follows "it waits for: ". */
final class WaitReason {

    /** For a seed that knows no cluster. A release that waits for each machine before it goes to the next would never end. */
    static final String ALL_SEEDS =
            "A new cluster needs all its seeds at once. If the first release goes one machine at a time,"
                    + " run confab node on the others until their turn, each with that host's options and data directory";

    private static final String DISK_WRITE = "a write to its disk";

    private WaitReason() {}

    /** For a node that cannot go on before a write to its data directory is done. */
    static String ofDisk(Optional<String> failure) {
        return failure.map(cause -> "its data directory; " + cause).orElse(DISK_WRITE);
    }

    /** Without seeds the founders may be pods that were deleted long ago, so they are not named. */
    static String ofFollower(FoundingRecord record, boolean hasSeeds) {
        return "the first state from " + (hasSeeds ? record : "the cluster")
                + "; if this lasts, check status().problem() on the voters";
    }

    /** @param ledger null if the node has left the group meanwhile */
    static String ofVoter(@Nullable Ledger ledger, Optional<String> diskFailure) {
        if (ledger == null) {
            return Readiness.FIRST_STATE;
        }
        List<VoterId> voters = ledger.voters().voting();
        if (diskFailure.isPresent() || voters.isEmpty()) { // a ledger knows no voters until it is open
            return diskFailure.map(cause -> "its ledger; " + cause).orElse(DISK_WRITE);
        }
        return ledger.leader()
                .map(leader ->
                        "the first state from the leader " + leader + "; if this lasts, check the disks of the voters")
                .orElse("a leader among " + voters
                        + "; a majority of them must be up and reachable, and able to write to their disks");
    }
}
