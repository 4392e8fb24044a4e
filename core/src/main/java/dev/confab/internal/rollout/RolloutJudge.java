package dev.confab.internal.rollout;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.rollout.Admission;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the nodes' reports what becomes of one open rollout. Stepped from outside: {@link #beginRound} before each round of questions,
 * and {@link #decide} after it. Voters that do not lead only begin rounds, so that a new leader knows who was alive with the candidates. Confined
 * to the node loop.
 */
final class RolloutJudge {

    /** How long it waits for nodes to admit, and for evidence beyond a second observation time, before it pauses. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** One restart during a step may be a deployment; so many are a crash loop that is too fast for the failure detector. */
    private static final int RESTARTS_MAX = 2;

    private final SortedMap<PeerId, Holder> holders = new TreeMap<>();
    private RolloutRecord rollout;
    private Map<PeerId, Member> nodes = Map.of();
    private long term = -1;
    private long sinceNanos;
    private long observedNanos;

    /** A node that was seen alive while the rollout included it. */
    private static final class Holder {
        private final Set<Long> starts = new HashSet<>();
        private final Set<Long> departures = new HashSet<>(); // incarnations: a short run may end before it is asked
        private boolean hasLeft;
        private boolean isNewcomer =
                true; // it came during this observation, so the step waits only until it has applied them
        private boolean isUnaffected; // the candidates cannot reach its application

        void see(Member node) {
            hasLeft = node.state() == MemberState.LEFT;
            if (hasLeft) {
                departures.add(node.incarnation());
            }
        }
    }

    RolloutJudge(RolloutRecord rollout) {
        this.rollout = rollout;
    }

    /**
     * Takes note of who has the candidates. The observation begins again if the record or the term is another.
     *
     * @param ledTerm 0 if this node does not lead
     */
    void beginRound(RolloutRecord latest, long ledTerm, Map<PeerId, Member> known, long nowNanos) {
        boolean beginsAgain = latest.revision() != rollout.revision() || ledTerm != term;
        rollout = latest;
        term = ledTerm;
        nodes = known;
        holders.keySet().removeIf(node -> !mayHold(known.get(node)));
        known.values().stream()
                .filter(node -> !node.state().isGone() && mayHold(node))
                .forEach(node -> holders.computeIfAbsent(node.id(), absent -> new Holder()));
        holders.forEach((node, holder) -> holder.see(Objects.requireNonNull(known.get(node))));
        if (beginsAgain) {
            holders.values().removeIf(holder -> holder.hasLeft);
            sinceNanos = nowNanos;
            holders.values().forEach(holder -> {
                holder.isNewcomer = false;
                holder.starts.clear();
                holder.departures.clear();
            });
        }
        observedNanos = nowNanos - sinceNanos;
    }

    private boolean mayHold(@Nullable Member node) {
        return node != null && NodeAudience.includes(rollout, node);
    }

    /** Whether the next round has to ask that node. All are asked only to choose nodes, before a promotion, and if a voter is gone. */
    boolean needsReportOf(Member node, VoterRisk voters) {
        boolean asksAll = isStepRequested()
                || (isObserved() && isLastStep())
                || !voters.gone().isEmpty();
        return holders.containsKey(node.id())
                ? node.state() != MemberState.LEFT
                : asksAll && !node.state().isGone();
    }

    Optional<Command> decide(Reports reports, VoterRisk voters) {
        holders.forEach((node, holder) -> update(node, holder, reports));
        List<PeerId> affected = holders.entrySet().stream()
                .filter(entry -> !entry.getValue().isUnaffected && !entry.getValue().hasLeft)
                .map(Map.Entry::getKey)
                .toList();
        Optional<String> fault =
                fault(reports).or(() -> rollout.isForRequests() ? Optional.empty() : voters.danger(affected, reports));
        if (fault.isPresent()) {
            return control(RolloutAction.ABORT, fault.get());
        } else if (isStepRequested()) {
            return admit(reports, voters);
        } else if (affected.isEmpty() && !rollout.isForRequests() && isRunning()) {
            return pauseAfter(
                    PATIENCE_NANOS,
                    "too little evidence: all nodes with the candidates have left; resume it to choose others");
        }
        return isObserved() ? conclude(reports, affected) : Optional.empty();
    }

    private void update(PeerId node, Holder holder, Reports reports) {
        NodeReport report = reports.byNode().get(node);
        if (report != null) {
            holder.starts.add(report.start());
            report.about(rollout.id())
                    .ifPresent(finding -> holder.isUnaffected =
                            rollout.isForRequests() && finding.keysRead().isEmpty() && finding.servedStep() == 0);
        } else if (reports.outdated().contains(node)) {
            holder.isUnaffected = true;
        }
    }

    private Optional<String> fault(Reports reports) {
        return holders.entrySet().stream()
                .flatMap(entry -> fault(entry.getKey(), entry.getValue(), reports)
                        .map(fault -> "node " + entry.getKey() + ": " + fault)
                        .stream())
                .findFirst();
    }

    private Optional<String> fault(PeerId node, Holder holder, Reports reports) {
        Optional<String> reported = reports.finding(node, rollout.id())
                .map(NodeReport.Finding::fault)
                .filter(fault -> !fault.isEmpty());
        if (reported.isPresent() || holder.isUnaffected) {
            return reported;
        } else if (Objects.requireNonNull(nodes.get(node)).state() == MemberState.DEAD && !reports.hasAnswered(node)) {
            return Optional.of(LastRun.DIED.fault());
        }
        return holder.starts.size() > RESTARTS_MAX || holder.departures.size() >= RESTARTS_MAX
                ? Optional.of("it restarted " + RESTARTS_MAX + " times during the step")
                : Optional.empty();
    }

    private Optional<Command> admit(Reports reports, VoterRisk voters) {
        Admission admission = StepPlanner.admission(rollout, nodes.values(), reports, voters);
        return admission.nodes() > 0
                ? Optional.of(new Command.AdmitNodes(rollout.id(), rollout.revision(), admission))
                : pauseAfter(PATIENCE_NANOS, whyNobody());
    }

    private String whyNobody() {
        Audience audience = rollout.plan().audience();
        return nodes.values().stream().anyMatch(node -> !node.state().isGone() && NodeAudience.matches(audience, node))
                ? "none of the " + audience + " can take it: the leader and a majority of the voters never do"
                : "there are no " + audience;
    }

    private Optional<Command> conclude(Reports reports, List<PeerId> affected) {
        Duration observation = rollout.plan().observation();
        List<PeerId> well = affected.stream()
                .filter(node -> says(reports, node, finding -> finding.wellNanos() >= observation.toNanos()))
                .toList();
        Optional<String> gap =
                awaitedNode(reports, affected, Set.copyOf(well)).or(() -> missingEvidence(reports, well));
        return gap.isPresent()
                ? pauseAfter(2 * observation.toNanos() + PATIENCE_NANOS, "too little evidence: " + gap.get())
                : control(
                        RolloutAction.ADVANCE,
                        Wording.nodes(well.size()) + " stayed well for " + Wording.duration(observation) + " at step "
                                + rollout.progress().step());
    }

    /** The first node that the step still waits for. */
    private Optional<String> awaitedNode(Reports reports, List<PeerId> affected, Set<PeerId> well) {
        for (PeerId node : affected) {
            if (!reports.hasAnswered(node)) {
                return Optional.of("node " + node + " does not answer");
            } else if (!well.contains(node)
                    && !(Objects.requireNonNull(holders.get(node)).isNewcomer
                            && says(reports, node, finding -> finding.wellNanos() >= 0))) {
                return Optional.of(
                        "node " + node + " has not applied the candidates for long enough; a listener may be blocked");
            }
        }
        return Optional.empty();
    }

    /** Why the nodes that stayed well prove nothing. */
    private Optional<String> missingEvidence(Reports reports, List<PeerId> well) {
        if (rollout.isForRequests()) {
            return anySays(
                            reports,
                            well,
                            finding ->
                                    finding.servedStep() == rollout.progress().step())
                    ? Optional.empty()
                    : Optional.of("no request has read a candidate early enough in this step");
        }
        int admitted = rollout.progress().admission().nodes();
        if (2 * well.size() <= admitted) {
            return Optional.of(well.size() + " of " + Wording.nodes(admitted) + " stayed, the others have left");
        }
        return isLastStep()
                        && !keysRead(reports, well)
                                .equals(keysRead(reports, reports.byNode().keySet()))
                ? Optional.of("only nodes without the candidates have settings or listeners on one of their keys")
                : Optional.empty();
    }

    private BitSet keysRead(Reports reports, Collection<PeerId> some) {
        BitSet keys = new BitSet();
        some.forEach(node -> reports.finding(node, rollout.id()).ifPresent(finding -> keys.or(finding.keysRead())));
        return keys;
    }

    private boolean anySays(Reports reports, Collection<PeerId> some, Predicate<NodeReport.Finding> test) {
        return some.stream().anyMatch(node -> says(reports, node, test));
    }

    private boolean says(Reports reports, PeerId node, Predicate<NodeReport.Finding> test) {
        return reports.finding(node, rollout.id()).filter(test).isPresent();
    }

    private Optional<Command> pauseAfter(long nanos, String why) {
        return observedNanos < nanos ? Optional.empty() : control(RolloutAction.PAUSE, why);
    }

    private Optional<Command> control(RolloutAction action, String note) {
        return Optional.of(new Command.ControlRollout(rollout.id(), action, rollout.revision(), note));
    }

    private boolean isStepRequested() {
        return rollout.progress().requestedStep() > 0;
    }

    private boolean isRunning() {
        return rollout.progress().phase() == RolloutPhase.RUNNING;
    }

    private boolean isObserved() {
        return isRunning() && observedNanos >= rollout.plan().observation().toNanos();
    }

    private boolean isLastStep() {
        return rollout.progress().step() == rollout.plan().steps().size();
    }
}
