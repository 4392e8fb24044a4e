package dev.confab.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.Answer;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a leader proposes the first commit of a cluster or of a recovery, to a ledger that the test answers. */
final class FirstCommitProposerTest {

    private final List<CompletableFuture<List<Answer>>> proposals = new ArrayList<>();
    private final FakeLedger ledger = new FakeLedger(FakeLedger.voting(1, "node")) {
        @Override
        public CompletableFuture<List<Answer>> propose(byte[] items) {
            proposals.add(new CompletableFuture<>());
            return proposals.get(proposals.size() - 1);
        }
    };

    @BeforeEach
    void lead() {
        ledger.isLeader = true;
    }

    @Test
    void shouldProposeTheFoundingAgainOnlyAfterItFailed() {
        FirstCommitProposer proposer = proposer(replica(State.EMPTY));
        proposer.onTick(ledger, 1);
        proposer.onTick(ledger, 1);
        assertThat(proposals).hasSize(1);

        proposals.get(0).completeExceptionally(new IllegalStateException("the engine did not answer"));
        proposer.onTick(ledger, 1);

        assertThat(proposals).hasSize(2);
    }

    @Test
    void shouldSendNoMorePartsOnceTheRecoveryIsCommitted() {
        CommitHistory large = CommitHistory.founded();
        for (int i = 0; i < 30; i++) {
            large.put("key-" + i, "x".repeat(10_000));
        }
        Replica replica = replica(large.state());
        proposer(replica).onTick(ledger, 2);
        proposals.get(0).complete(List.of());
        assertThat(proposals).hasSize(2);

        replica.jump(CommitHistory.founded(new Epoch(2, 7)).grow(31).state());
        proposals.get(1).complete(List.of());

        assertThat(proposals).hasSize(2);
    }

    private static Replica replica(State state) {
        return new Replica(PeerId.of("node"), state, ReplicaLimits.DEFAULT);
    }

    private static FirstCommitProposer proposer(Replica replica) {
        return new FirstCommitProposer(replica, Limits.DEFAULT, () -> Rules.FIRST, new Random(1));
    }
}
