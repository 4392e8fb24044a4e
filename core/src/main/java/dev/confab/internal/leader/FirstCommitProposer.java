package dev.confab.internal.leader;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.InterruptedRollouts;
import dev.confab.internal.text.Log;
import dev.confab.model.RequestId;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * On the leader: proposes the first commit of a cluster, which gives it its identity, or of a recovered one, which gives it its epoch. It
 * goes straight to the ledger: behind the application's writes it would wait for them, and they for it. A recovered node that has lost its
 * copy waits for a peer that has one. The same entry of the log stops the {@link InterruptedRollouts}. Confined to the node loop.
 */
public final class FirstCommitProposer {

    private static final Log log = Log.of(FirstCommitProposer.class);

    private final Replica replica;
    private final Limits limits;
    private final IntSupplier rules;
    private final Random random;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

    /** @param rules the version of the rules with which a new cluster begins */
    public FirstCommitProposer(Replica replica, Limits limits, IntSupplier rules, Random random) {
        this.replica = replica;
        this.limits = limits;
        this.rules = rules;
        this.random = random;
    }

    /**
     * @param own this node's ledger; null if it has none, or none that counts
     * @param epoch in which that ledger votes
     */
    void onTick(@Nullable Ledger own, long epoch) {
        if (own != null && isMissing(epoch) && own.isLeader() && attempt.isDone()) {
            attempt = propose(own, epoch);
        }
    }

    /** Whether the first commit of that epoch is still to come. Thread-safe. */
    boolean isMissing(long epoch) {
        State known = replica.state();
        return known.settings().isFounded() ? known.head().epoch().counter() < epoch : epoch == 1;
    }

    /** A part that fails ends the attempt. So does the commit of an earlier attempt whose answer was late. */
    private CompletableFuture<?> propose(Ledger own, long epoch) {
        State known = replica.state();
        Epoch next = new Epoch(epoch, random.nextLong());
        InterruptedRollouts rollouts = InterruptedRollouts.in(known);
        List<Request> following = rollouts.commands().stream()
                .map(command -> request(command, "", next, known.revision() + 1))
                .toList();
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        for (byte[] part : FirstBatches.of(first(known, next), following)) {
            last = last.thenCompose(
                    done -> isMissing(epoch) ? own.propose(part) : CompletableFuture.completedFuture(null));
        }
        return following.isEmpty()
                ? last
                : last.thenRun(() -> log.warn("[{}] epoch {} has begun{}", replica.node(), epoch, rollouts.describe()));
    }

    private Request first(State known, Epoch next) {
        if (known.settings().isFounded()) {
            return request(new Command.Recover(known, next), "recovered after " + known.head(), Epoch.NONE, 0);
        }
        UUID cluster = new UUID(random.nextLong(), random.nextLong());
        return request(
                new Command.Found(cluster, next, limits, rules.getAsInt()), "the cluster is founded", Epoch.NONE, 0);
    }

    private Request request(Command command, String reason, Epoch seenEpoch, long seenRevision) {
        String author = replica.node().name();
        return new Request(
                new RequestId(random.nextLong(), 1),
                seenEpoch,
                seenRevision,
                new Cause(author, author, reason),
                command);
    }
}
