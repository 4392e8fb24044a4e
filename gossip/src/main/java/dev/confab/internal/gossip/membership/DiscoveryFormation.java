package dev.confab.internal.gossip.membership;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.membership.FormationMessage.Candidate;
import dev.confab.internal.gossip.membership.FoundingRules.Action;
import dev.confab.internal.gossip.membership.FoundingRules.Plan;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a node with the option {@code founders} gets a cluster: it joins one that a discovered node knows, or founds one with the
 * first candidates by name. Confined to the node loop.
 *
 * <p><b>Founding.</b> A node proposes founders only if the latest answer of the discovery is stable and leads to this node, and all
 * {@link ProbeTargets} have replied and know no cluster. It begins when every founder proposes the same and nobody else proposes others. Those
 * replies must be to probes that were sent after it made its own proposal, and whoever is asked asks back. So of two nodes with different
 * proposals of which one asks the other, at least one sees the other's proposal and waits.
 *
 * <p><b>Attempts.</b> A cluster exists once its first commit does. Until then the founding is an attempt: only its founders store it, and
 * they take a state from no one but each other. All other nodes wait, and store a record only after they have a state, from a node of the
 * same cluster id. A founder abandons its attempt if all targets have replied twice, none has finished it, and either no majority of its
 * founders is left or another founding exists. It goes on under a new nonce, so to Raft it is a voter that never returns. After a restart
 * a founder checks all this before it resumes.
 *
 * <p><b>The promise.</b> No node begins or resumes a founding while an address of its latest answer is silent, knows a cluster or is in
 * another attempt, however messages are lost, late or doubled and whichever nodes restart or are deleted. So there is at most one cluster if
 * the answers list all living nodes. A stale answer of a headless service that lists this node lacks only younger ones. That does no harm
 * either: they ask this node before they found, and it then waits for them as if they were listed.
 *
 * <p><b>Not promised.</b> At least {@code founders} candidates whose answers all leave out every node of a cluster found a second one, if
 * none of those nodes has contacted them since their start, or not within {@link ProbeTarget#SILENCE_MAX}. That takes disjoint answers, or stale ones
 * together with a restart or a partition. Such clusters never merge.
 *
 * <p>The caller's duties: a nonce is durable before it is passed in, and an outcome before {@link #settle}.
 */
public final class DiscoveryFormation implements FormationProtocol {

    private final FoundingTerms terms;
    private final ProbeTargets targets;
    private final DiscoveryAnswer answer = new DiscoveryAnswer();
    private Founder self;
    private Optional<String> objection = Optional.empty();
    private String newestBackup = "";
    private Plan plan = Plan.waitFor("an answer of the discovery");
    private FormationOutcome outcome = new FormationOutcome.Undecided(plan.reason());

    /** Grows whenever the plan changes. */
    private long round;

    /** This node's attempt while it has no state; then the founding of its cluster. */
    private @Nullable FoundingRecord record;

    private boolean isSettled;
    private boolean isFinishedElsewhere;
    private boolean hasState;
    private @Nullable UUID clusterId;

    /**
     * @param attempt the unfinished founding on this node's disk; null if there is none
     * @param random numbers the probes; must differ between two starts of one node
     */
    public DiscoveryFormation(Founder self, FoundingTerms terms, @Nullable FoundingRecord attempt, Random random) {
        this.self = self;
        this.terms = terms;
        this.targets = new ProbeTargets(random);
        this.record = attempt;
        this.isSettled = attempt != null;
        if (attempt != null) {
            attempt.founders().forEach(founder -> targets.add(founder.address()));
        }
    }

    @Override
    public FormationOutcome outcome() {
        return outcome;
    }

    @Override
    public boolean isAsking() {
        return !hasState || !isDecided();
    }

    @Override
    public boolean acceptsState() {
        return hasState || record == null || isFinishedElsewhere;
    }

    @Override
    public void onState(@Nullable UUID id) {
        hasState = true;
        clusterId = id;
    }

    @Override
    public void discovered(List<Address> addresses, long nowNanos) {
        if (isAsking()) {
            answer.onFound(addresses, nowNanos);
            targets.list(addresses);
        }
    }

    @Override
    public void discardDiscoveryAnswer(String why) {
        answer.onFailed(why);
    }

    @Override
    public void askVoters(List<Address> addresses) {
        addresses.forEach(targets::add);
    }

    @Override
    public void onMember(Address address) {
        targets.add(address);
    }

    @Override
    public void objectToFounding(Optional<String> why) {
        objection = why;
    }

    @Override
    public void onNewestBackup(String name) {
        newestBackup = name;
    }

    @Override
    public void settle(FoundingRecord stored) {
        isSettled = true;
    }

    @Override
    public void onAbandoned(long nonce) {
        self = new Founder(self.name(), self.address(), nonce);
        record = null;
        isSettled = false;
        adopt(Plan.waitFor("a new founding"));
        outcome = new FormationOutcome.Undecided(plan.reason());
    }

    @Override
    public List<OutgoingMessage<FormationMessage>> onTick(long nowNanos) {
        if (!isAsking()) {
            return List.of();
        }
        boolean isWriting = outcome instanceof FormationOutcome.Abandon || (record != null && !isSettled);
        if (!isWriting) {
            decide(nowNanos);
        }
        return targets.probe(round, nowNanos);
    }

    @Override
    public List<OutgoingMessage<FormationMessage>> onMessage(Sender from, FormationMessage message, long nowNanos) {
        if (!(message instanceof FormationMessage.Probe)) {
            targets.all().forEach(target -> target.onReply(from, message));
            return List.of();
        }
        Address asker = from.node().address();
        if (isAsking()) {
            targets.add(asker);
        }
        return reply(message.number()).stream()
                .map(reply -> new OutgoingMessage<>(asker, reply))
                .toList();
    }

    @Override
    public void onSent(Address to, @Nullable String failure) {
        targets.at(to).ifPresent(target -> target.onSent(failure));
    }

    /** A node with a state stays silent while neither a record nor its connection would show that it knows a cluster. */
    private Optional<FormationMessage> reply(long number) {
        if (!hasState) {
            return Optional.of(candidate(number));
        }
        if (record != null && isDecided()) {
            return Optional.of(new FormationMessage.Formed(number, record));
        }
        return clusterId == null
                ? Optional.empty()
                : Optional.of(new FormationMessage.Unformed(
                        number, new FormationMessage.Candidacy(self, List.of(), List.of())));
    }

    private Candidate candidate(long number) {
        return new Candidate(
                number,
                self,
                terms,
                objection,
                newestBackup,
                record == null ? plan.view() : record.founders(),
                record != null);
    }

    private boolean isDecided() {
        return outcome instanceof FormationOutcome.Form || outcome instanceof FormationOutcome.Join;
    }

    private void decide(long nowNanos) {
        if (hasState) {
            join();
            return;
        }
        FoundingRecord attempt = record;
        isFinishedElsewhere = attempt != null
                && targets.replies().stream()
                        .anyMatch(reply ->
                                reply.founding().filter(attempt::isSameAs).isPresent());
        if (attempt != null && isFinishedElsewhere) {
            adopt(Plan.waitFor("the first state"));
            outcome = new FormationOutcome.Form(attempt);
            return;
        }
        FoundingRules rules = new FoundingRules(candidate(0), targets, answer.problem(nowNanos));
        adopt(attempt == null ? rules.planNew() : rules.planAttempt(attempt));
        Action action = targets.haveRepliedIn(round) ? plan.action() : Action.WAIT;
        if (action == Action.FOUND) {
            begin(attempt == null ? new FoundingRecord(plan.view()) : attempt);
        } else if (action == Action.ABANDON) {
            outcome = new FormationOutcome.Abandon(plan.reason());
        } else if (!isDecided()) {
            outcome = new FormationOutcome.Undecided(plan.reason());
        }
    }

    private void adopt(Plan next) {
        if (next.action() != plan.action() || !next.view().equals(plan.view())) {
            round++;
        }
        plan = next;
    }

    private void join() {
        targets.replies().stream()
                .filter(reply ->
                        clusterId != null && clusterId.equals(reply.from().clusterId()))
                .flatMap(reply -> reply.founding().stream())
                .findFirst()
                .ifPresent(this::begin);
    }

    private void begin(FoundingRecord founding) {
        record = founding;
        outcome = FormationOutcome.of(founding, self);
    }
}
