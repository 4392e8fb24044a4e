package dev.confab.internal.voters;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.transport.TransportException;
import dev.confab.internal.gossip.wire.SupportedRules;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.raft.Answer;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Rules;
import dev.confab.internal.write.BatchFactory;
import dev.confab.internal.write.Requester;
import dev.confab.model.NoQuorumException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Upgrades the {@link Rules} of the cluster. Any node asks the leader, which first asks all voters whether they support the new ones, and
 * changes no voters meanwhile. Thread-safe; the leader's part runs on the node loop.
 */
public final class RulesUpgrade {

    private static final String SUBJECT = "rules.upgrade";
    private static final int NO_ANSWER = 0;

    /** A change of the voters may be under way, and the leader waits for its end. */
    private static final Duration ANSWER_MAX = VoterReconciler.STEP_MAX.multipliedBy(2);

    private final NodeContext context;
    private final VoterLifecycle voterLifecycle;
    private final VoterProtocol voterProtocol;
    private final Random random;
    private final VoterSurvey rulesSurvey;

    public RulesUpgrade(
            NodeContext context, VoterLifecycle voterLifecycle, VoterProtocol voterProtocol, Random random) {
        this.context = context;
        this.voterLifecycle = voterLifecycle;
        this.voterProtocol = voterProtocol;
        this.random = random;
        this.rulesSurvey = VoterSurvey.answering(
                context,
                "rules.confirm",
                Rules.NEWEST.write(WireWriter.create()).toBytes());
        Executor loop = context.threads().loop();
        AdminCheck adminCheck = new AdminCheck(context, random);
        context.callers().serve(SUBJECT, (from, token, payload) -> {
            WireReader reader = WireReader.of(payload);
            int version = reader.readCount(Integer.MAX_VALUE);
            String author = reader.readString(payload.length);
            Cause cause = new Cause(author, from.node().name(), "newer rules for all voters");
            Ledger own = voterLifecycle.ledger();
            CompletableFuture<Void> checked = own == null
                    ? leaderChanged()
                    : adminCheck
                            .require(own, from.certificate(), token, cause)
                            .thenCompose(allowed -> own.refreshVoters());
            return checked.thenComposeAsync(allowed -> lead(version, cause), loop)
                    .thenApply(done -> new byte[0]);
        });
    }

    /** Whether the cluster has the newest rules that this node supports, or newer ones. Thread-safe. */
    boolean isDone() {
        return voterLifecycle.rules() >= Rules.NEWEST.version();
    }

    /**
     * Asks the leader, which may be this node, for the newest rules that this node supports.
     *
     * @return a future that fails with an exception that says what to do first
     */
    CompletableFuture<Void> ask(Requester by) {
        if (isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        PeerId leader = context.route().leader().orElse(null);
        Address address =
                leader == null ? null : context.gossip().addressOf(leader).orElse(null);
        if (address == null) {
            return CompletableFuture.failedFuture(
                    new NoQuorumException("no leader is known to ask for newer rules", null));
        }
        byte[] question = WireWriter.create()
                .writeCount(Rules.NEWEST.version())
                .writeString(by.author())
                .toBytes();
        return context.callers()
                .request(
                        address,
                        SUBJECT,
                        by.token(),
                        question,
                        context.options().timeoutScale().apply(ANSWER_MAX))
                .<Void>thenApply(done -> null)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(translated(failure, leader)));
    }

    private static Throwable translated(Throwable failure, PeerId leader) {
        if (!(Failures.unwrap(failure) instanceof TransportException cause)) {
            return failure;
        }
        return switch (cause.kind()) {
            case REMOTE -> new IllegalStateException(cause.getMessage(), cause);
            case NOT_SENT, NO_HANDLER, REFUSED ->
                new NoQuorumException(
                        "leader " + leader + " was not reached, the cluster's rules stay as they are", cause);
            case UNANSWERED ->
                new IllegalStateException(
                        "leader " + leader + " did not answer; the rules may be upgraded all the same, so ask again",
                        cause);
        };
    }

    private CompletableFuture<Void> lead(int version, Cause cause) {
        Ledger own = voterLifecycle.ledger();
        if (own == null || !own.isLeader()) {
            return leaderChanged();
        }
        long term = own.term();
        return voterProtocol.whileVotersStay(own, () -> {
            List<PeerId> voters = own.voters().votingNodes();
            return rulesSurvey
                    .ask(
                            voters,
                            answer -> SupportedRules.read(WireReader.of(answer)).version(),
                            failure -> NO_ANSWER)
                    .thenAccept(newest -> requireSupport(version, newest))
                    .thenComposeAsync(
                            all -> own.term() == term ? propose(own, version, cause) : leaderChanged(),
                            context.threads().loop());
        });
    }

    /** In another term there may be other voters than those that were asked. */
    private static CompletableFuture<Void> leaderChanged() {
        return CompletableFuture.failedFuture(
                new IllegalStateException("the leader has changed; ask again for newer rules"));
    }

    private CompletableFuture<Void> propose(Ledger own, int version, Cause cause) {
        byte[] batch =
                BatchFactory.of(context.replica().state().head(), random, cause, new Command.UpgradeRules(version));
        return own.propose(batch).thenAccept(RulesUpgrade::requireDone);
    }

    private static void requireDone(List<Answer> answers) {
        if (!(answers.get(0).decision() instanceof Decision.Decided)) {
            throw new IllegalStateException(
                    "the ledger answered " + answers.get(0).decision() + "; ask again");
        }
    }

    private static void requireSupport(int version, Map<PeerId, Integer> newest) {
        List<PeerId> old = new ArrayList<>();
        List<PeerId> silent = new ArrayList<>();
        newest.forEach((voter, found) -> {
            if (found < version) {
                (found == NO_ANSWER ? silent : old).add(voter);
            }
        });
        if (!old.isEmpty() || !silent.isEmpty()) {
            throw missing(version, old, silent);
        }
    }

    private static IllegalStateException missing(int version, List<PeerId> old, List<PeerId> silent) {
        return new IllegalStateException("the cluster's rules stay as they are: version " + version
                + " needs every voter to be up and to run a release that has it"
                + (old.isEmpty() ? "" : "; older are " + old)
                + (silent.isEmpty() ? "" : "; no answer came from " + silent)
                + ". Upgrade or start them, or take their votes, then call upgradeRules() again");
    }
}
