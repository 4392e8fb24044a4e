package dev.confab.internal.voters;

import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Names what keeps a starting node from its first state. Each text continues "it waits for: ". */
final class StartObstacle {

    private StartObstacle() {}

    /** For a node that cannot go on before a write to its data directory is done. */
    static String ofDisk(Optional<String> failure) {
        return failure.map(cause -> "a working disk; " + cause).orElse("its disk, which has not finished a write");
    }

    /** @param ledger null if the node has left the group meanwhile */
    static String ofVoter(@Nullable Ledger ledger, Optional<String> diskFailure) {
        if (ledger == null) {
            return "the first state of the cluster";
        }
        List<VoterId> voters = ledger.voters().voting();
        if (diskFailure.isPresent() || voters.isEmpty()) { // a ledger knows no voters until it is open
            return ofDisk(diskFailure);
        }
        return ledger.leader()
                .map(leader -> "the first state from the leader " + leader)
                .orElse("a leader among " + voters
                        + "; a majority of them must be up and reachable, and able to write to their disks");
    }
}
