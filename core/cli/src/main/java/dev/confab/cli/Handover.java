package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.PeerStatus;
import dev.confab.Status;
import dev.confab.gossip.membership.MemberState;
import dev.confab.model.NoQuorumException;
import dev.confab.runtime.ClusterReport.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Moves the vote and the leadership of a command's node to the other nodes. Each step is chosen from the present status, because the leader
 * changes the voters too. Used once.
 */
final class Handover {

    /** How long it goes on after an interrupt: to stop between two steps may leave the cluster without a quorum again. */
    static final Duration AFTER_INTERRUPT = Duration.ofSeconds(10);

    /** Time for one attempt on every peer; the pause between attempts is this divided by their number. */
    private static final Duration ROUND = Duration.ofSeconds(1);

    private static final Duration NOTICE_AFTER = Duration.ofSeconds(10);
    private static final int REASONS_MAX = 5;

    private final Confab confab;
    private final Consumer<String> user;
    private final Map<String, String> reasons = new TreeMap<>();
    private long untilNanos;
    private int attempts;
    private boolean hasLed;
    private boolean isDone;

    Handover(Confab confab, Consumer<String> user) {
        this.confab = confab;
        this.user = user;
    }

    /**
     * Blocks until another node leads, and this one has no vote.
     *
     * @throws NoQuorumException if that takes longer
     */
    void run(Duration atMost) {
        long beginNanos = System.nanoTime();
        untilNanos = beginNanos + atMost.toNanos();
        boolean hasNotified = false;
        while (!isDone) {
            if (System.nanoTime() - untilNanos >= 0) {
                throw new NoQuorumException(
                        "the other nodes have not taken over: " + reasons()
                                + "; start a node that can vote, and run confab recover again",
                        null);
            }
            if (!hasNotified && System.nanoTime() - beginNanos > NOTICE_AFTER.toNanos()) {
                hasNotified = true;
                user.accept("waiting for a node that can vote: " + reasons());
            }
            try {
                Status status = confab.status();
                step(status);
                TimeUnit.NANOSECONDS.sleep(
                        ROUND.toNanos() / Math.max(1, status.peers().size()));
            } catch (InterruptedException e) {
                user.accept("handing over first, for at most " + AFTER_INTERRUPT.toSeconds() + " s");
                untilNanos = System.nanoTime() + Math.min(untilNanos - System.nanoTime(), AFTER_INTERRUPT.toNanos());
            }
        }
    }

    private void step(Status status) throws InterruptedException {
        if (status.leader().equals(Optional.of(status.node()))) {
            hasLed = true;
            findSuccessor(status);
        } else if (hasLed) {
            giveUpVote(status.node());
        }
    }

    /** Asks the others whether it is done: a node that has lost its vote learns that late, and then knows no leader. */
    private void giveUpVote(String self) throws InterruptedException {
        await(self, confab.demote(self));
        List<Voter> voters = ClusterCommand.await(confab.inspect()).voters();
        isDone = voters.stream().anyMatch(Voter::isAnswering)
                && voters.stream().map(Voter::node).noneMatch(self::equals);
    }

    private void findSuccessor(Status status) throws InterruptedException {
        List<String> others = status.peers().stream()
                .filter(peer -> peer.state() == MemberState.ALIVE && !Connection.isCommand(peer))
                .map(PeerStatus::node)
                .toList();
        List<String> voters = others.stream().filter(status.voters()::contains).toList();
        if (!voters.isEmpty()) {
            String nextLeader = voters.get(attempts++ % voters.size());
            await(nextLeader, confab.transferLeadership(nextLeader));
        } else if (!others.isEmpty()) {
            String candidate = others.get(attempts++ % others.size());
            await(candidate, confab.promote(candidate));
        }
    }

    private void await(String node, CompletableFuture<Void> step) throws InterruptedException {
        try {
            step.get(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            reasons.remove(node);
        } catch (ExecutionException e) {
            reasons.put(node, Failure.message(e.getCause() == null ? e : e.getCause()));
        } catch (TimeoutException e) {
            reasons.putIfAbsent(node, "node " + node + " did not answer in time");
        }
    }

    private String reasons() {
        return reasons.isEmpty()
                ? "none has answered yet"
                : String.join("; ", reasons.values().stream().limit(REASONS_MAX).toList());
    }
}
