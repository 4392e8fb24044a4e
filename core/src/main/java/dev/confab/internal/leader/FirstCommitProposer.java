package dev.confab.internal.leader;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.State;
import dev.confab.internal.write.BatchFactory;
import dev.confab.model.RequestId;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * On the leader: proposes the first commit of a cluster, which gives it its identity, or of a recovered one, which gives it its epoch. It
 * goes straight to the ledger: behind the application's writes it would wait for them, and they for it. A recovered node that has lost its
 * copy waits for a peer that has one. Confined to the node loop.
 */
public final class FirstCommitProposer {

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
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        for (byte[] part : BatchFactory.inParts(request(epoch))) {
            last = last.thenCompose(
                    done -> isMissing(epoch) ? own.propose(part) : CompletableFuture.completedFuture(null));
        }
        return last;
    }

    private Request request(long epoch) {
        State known = replica.state();
        boolean isFounded = known.settings().isFounded();
        Epoch next = new Epoch(epoch, random.nextLong());
        Command first = isFounded
                ? new Command.Recover(known, next)
                : new Command.Found(new UUID(random.nextLong(), random.nextLong()), next, limits, rules.getAsInt());
        String author = replica.node().name();
        String reason = isFounded ? "recovered after " + known.head() : "the cluster is founded";
        return new Request(
                new RequestId(random.nextLong(), 1), Epoch.NONE, 0, new Cause(author, author, reason), first);
    }
}
