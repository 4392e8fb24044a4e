package dev.confab.internal.leader;

import dev.confab.internal.raft.Ledger;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Rules;
import dev.confab.internal.text.Log;
import org.jspecify.annotations.Nullable;

/**
 * On the leader: raises older rules to {@link Rules#OLDEST_WRITABLE}, with one commit. Until then its ledger takes nothing else.
 *
 * <p>It asks no voter, because a lost one must not block all writes. The majority that commits the raise supports it, since the transport
 * refuses other peers. Confined to the node loop.
 */
public final class RulesRaiser {
    private static final Log log = Log.of(RulesRaiser.class);
    private static final String REASON =
            "this release writes only at protocol version " + Rules.OLDEST_WRITABLE + " or later";

    private final Replica replica;
    private final BackgroundProposer proposals;

    public RulesRaiser(Replica replica, BackgroundProposer proposals) {
        this.replica = replica;
        this.proposals = proposals;
    }

    /** @param own this node's ledger; null if it has none, or none that counts */
    boolean isDue(@Nullable Ledger own) {
        return own != null && Rules.isRaiseDue(replica.state()) && own.isLeader();
    }

    void onTick(@Nullable Ledger own) {
        if (own == null || !isDue(own) || !proposals.areWelcome(own)) {
            return;
        }
        int stored = replica.state().settings().version();
        var unused = proposals
                .propose(own, new Command.UpgradeRules(Rules.OLDEST_WRITABLE), REASON, 1)
                .thenAccept(answers -> {
                    if (answers.get(0).commit() != null) {
                        log.info(
                                "[{}] raised the cluster's protocol version from {} to {} in revision {}; releases that lack it can no longer vote",
                                replica.node(),
                                stored,
                                Rules.OLDEST_WRITABLE,
                                answers.get(0).decision().revision());
                    }
                });
    }
}
