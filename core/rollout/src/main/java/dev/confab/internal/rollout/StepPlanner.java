package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.rollout.Admission;
import dev.confab.internal.state.rollout.AudienceHash;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.RolloutText;
import dev.confab.rollout.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the holders of a step, from one round of reports. Holders keep the candidates unless there are far too many. Then come a reader of each key,
 * even if the step is full; an instance of each application; and other nodes that {@linkplain StepCount count}, voters last. Not thread-safe.
 */
final class StepPlanner {

    /** Why an admission that is not {@linkplain #isStorable storable} is not taken. */
    static final String TOO_MANY_NAMES = "the step would have to name too many nodes (" + RolloutText.BYTES_MAX / 1024
            + " KiB of names at most); use steps in percent, and an audience of one application";

    private final RolloutRecord rollout;
    private final Fleet fleet;
    private final Reports reports;
    private final VoterRisk voters;
    private final Set<NodeRun> chosen = new LinkedHashSet<>();
    private final List<NodeRun> others = new ArrayList<>();
    private final Set<PeerId> added = new HashSet<>();
    private final Set<PeerId> dropped = new HashSet<>();
    private final Set<PeerId> withdrawn;
    private final BitSet untried;
    private final boolean areReadsKnown; // a holder that is away or starting may read more than it seems to
    private final boolean isAnyFollowerSilent;
    private final boolean
            sparesOlderNodes; // a value that ends its holders must not take one running node after the other

    StepPlanner(RolloutRecord rollout, Fleet fleet, Readers readers, Reports reports, VoterRisk voters) {
        this.rollout = rollout;
        this.fleet = fleet;
        this.reports = reports;
        this.voters = voters;
        this.withdrawn =
                voters.endangered(fleet.holders().stream().map(NodeRun::id).toList(), reports);

        fleet.holders().forEach(run -> (withdrawn.contains(run.id()) ? others : chosen).add(run));
        chosen.addAll(fleet.restarting());
        fleet.living().filter(run -> !run.isIncluded && !run.isUnaffected).forEach(others::add);
        others.sort(preference());
        this.untried = readers.untriedBy(chosen.stream().map(run -> run.reads));
        this.areReadsKnown = chosen.stream()
                .allMatch(run -> reports.of(run.id()).about(rollout.id()).wellNanos() >= 0);
        this.sparesOlderNodes =
                rollout.progress().latestStep() == rollout.progress().step()
                        && fleet.departures().haveOnlyHoldersLeft();
        this.isAnyFollowerSilent = others.stream().anyMatch(run -> !isVoter(run) && !hasReported(run));
    }

    /** Newcomers come before older nodes, which a running deployment is about to stop. */
    private Comparator<NodeRun> preference() {
        return Comparator.comparing(this::isVoter)
                .thenComparing(run -> run.reads.isEmpty())
                .thenComparingInt(run -> rollout.plan().firstStepFor(run.labels()))
                .thenComparingInt(run -> -run.reads.cardinality())
                .thenComparing(run -> run.reach, Comparator.reverseOrder())
                .thenComparing(
                        run -> reports.keyUse(run.id(), rollout.id()).reached().isEmpty())
                .thenComparing(run -> !run.isNewcomer)
                .thenComparingLong(this::position);
    }

    /** Brings the number of holders to that of the step, and returns what that is a share of. Only nodes that answered count. */
    StepCount fill(Step step) {
        StepCount count = new StepCount(rollout.plan(), step, fleet, run -> reports.hasAnswered(run.id()));
        if (step.label().isPresent()) {
            add(count, run -> rollout.plan().reaches(step, run.labels()), Long.MAX_VALUE);
        } else {
            fillShare(count);
        }
        count.withoutSpare(chosen).forEach(this::spareOneOf);
        return count;
    }

    private void fillShare(StepCount count) {
        long wanted = count.wanted();
        for (NodeRun suspect : fleet.departures().suspects()) {
            if (!suspect.mayHaveStartedWithCandidates()) {
                add(
                        count,
                        run -> run.isOfSameApplicationAs(suspect)
                                && chosen.stream().noneMatch(suspect::isOfSameApplicationAs),
                        Long.MAX_VALUE);
            }
        }
        add(count, run -> run.reads.intersects(untried), areReadsKnown ? Long.MAX_VALUE : wanted);
        Predicate<NodeRun> isProven = run -> count.counts(run) && isProven(run);
        drop(
                isProven,
                Math.min(count.surplus(chosen), chosen.stream().filter(isProven).count() - wanted));

        Set<String> applications = chosen.stream()
                .filter(count::counts)
                .map(run -> run.application)
                .collect(Collectors.toCollection(HashSet::new));
        add(
                count,
                run -> count.counts(run)
                        && (!run.reads.isEmpty() || !isVoter(run))
                        && applications.add(run.application),
                wanted);
        add(count, count::counts, wanted);
        if (count.among(chosen) > 0) {
            drop(run -> !count.counts(run) && run.reads.isEmpty() && !isTryingAStart(run), chosen.size());
        }
        add(count, run -> chosen.isEmpty(), Long.MAX_VALUE); // no reader can take it, and the step will name them
    }

    /** After newcomers or scaling down. Nodes without a label that read different keys are different applications. */
    private void spareOneOf(List<NodeRun> instances) {
        if (!instances.get(0).application.isEmpty() || instances.stream().anyMatch(this::hasStandIn)) {
            drop(Collections.min(
                    instances,
                    Comparator.comparing(this::isTryingAStart)
                            .thenComparing(run -> !hasStandIn(run))
                            .thenComparing(run -> !isProven(run))
                            .thenComparingLong(run -> -run.takenNanos)));
        }
    }

    /** If it gave the candidates up, its failure would not count against them. */
    private boolean isTryingAStart(NodeRun holder) {
        return holder.mayHaveStartedWithCandidates() && !isProven(holder);
    }

    /** A holder on probation is not dropped: its trial may be about to fail. */
    private boolean isProven(NodeRun run) {
        return run.isIncluded && !run.hasEnded && !fleet.isOnProbation(run);
    }

    /** Takes the candidates from up to so many holders that others can stand in for: those that read nothing first, then the latest. */
    private void drop(Predicate<NodeRun> mayGo, long count) {
        List<NodeRun> holders = fleet.holders().stream()
                .filter(mayGo)
                .sorted(Comparator.comparing((NodeRun run) -> !run.reads.isEmpty())
                        .thenComparingLong(run -> -run.takenNanos))
                .toList();
        long remaining = chosen.size() - count;
        for (NodeRun run : holders) {
            if (chosen.size() > remaining && hasStandIn(run)) {
                drop(run);
            }
        }
    }

    private void drop(NodeRun holder) {
        if (chosen.remove(holder)) {
            others.add(holder);
            if (!added.remove(holder.id())) {
                dropped.add(holder.id());
            }
        }
    }

    private boolean hasStandIn(NodeRun holder) {
        boolean isNeeded = !holder.reads.isEmpty()
                || fleet.departures().suspects().stream().anyMatch(holder::isOfSameApplicationAs);
        return !isNeeded || chosen.stream().anyMatch(other -> standsIn(other, holder));
    }

    private static boolean standsIn(NodeRun other, NodeRun holder) {
        return !other.equals(holder)
                && !other.hasEnded
                && other.isOfSameApplicationAs(holder)
                && holder.reads.stream().allMatch(other.reads::get);
    }

    /** Adds nodes until so many holders count. The predicate is tested last, so it may record the node as chosen. */
    private void add(StepCount count, Predicate<NodeRun> isNeeded, long upTo) {
        long counting = count.among(chosen);
        for (NodeRun run : others) {
            if (counting < upTo && isAvailable(run) && !mustStayStable(run, count) && isNeeded.test(run)) {
                chosen.add(run);
                added.add(run.id());
                untried.andNot(run.reads);
                counting += count.counts(run) ? 1 : 0;
            }
        }
        others.removeIf(chosen::contains);
    }

    /** For a key that no holder reads, the last instance can take the place of a holder. */
    private boolean mustStayStable(NodeRun run, StepCount count) {
        return count.isLastSpare(run, chosen)
                && !(run.reads.intersects(untried)
                        && (run.application.isEmpty()
                                || chosen.stream().anyMatch(holder -> !holder.hasEnded && standsIn(run, holder))));
    }

    /** No voter takes the place of a silent follower, which may only be slow. */
    private boolean isAvailable(NodeRun run) {
        return hasReported(run)
                && !run.isIncluded
                && (!sparesOlderNodes || fleet.isYoung(run))
                && !(isVoter(run) && isAnyFollowerSilent)
                && voters.allows(run.id(), added, reports);
    }

    /** A node that lags answers without knowing the rollout. */
    private boolean hasReported(NodeRun run) {
        return reports.hasAnswered(run.id()) && run.reach != NodeRun.Reach.UNKNOWN;
    }

    /** Whether a node gets the candidates, or gives them up. */
    boolean hasChanges() {
        return !added.isEmpty() || !dropped.isEmpty() || hasWithdrawals();
    }

    /** Whether a holder gives the candidates up, because a voter is gone. */
    boolean hasWithdrawals() {
        return !withdrawn.isEmpty();
    }

    int holders() {
        return chosen.size();
    }

    /** See {@link Fleet#isLabelCovered}. */
    boolean hasHolderFor(Step step) {
        return fleet.isLabelCovered(step, chosen);
    }

    Set<NodeRun> chosen() {
        return chosen;
    }

    /** The keys that have readers, none of which could be chosen. */
    BitSet untried() {
        return untried;
    }

    /**
     * The threshold of a step in percent is that share, so nodes that start later get the candidates as often as the step says. That of a
     * step that counts nodes is 0. Nodes on the wrong side of it are named, and so are all voters: they never get candidates by chance.
     * Nodes without READ are named too, so that the admission does not count them as holders; but their names must not make a step too large.
     * If the record is still too large, the threshold is 0 and only holders are named.
     */
    Admission admission(Step step) {
        long threshold = step.isPercent() ? step.countOf(AudienceHash.POSITIONS) : 0;
        return Stream.of(Stream.concat(others.stream(), fleet.leftOut()), others.stream())
                .map(unchosen -> admission(threshold, unchosen))
                .filter(StepPlanner::isStorable)
                .findFirst()
                .orElseGet(() -> admission(0, Stream.empty()));
    }

    private Admission admission(long threshold, Stream<NodeRun> unchosen) {
        Set<PeerId> holders = chosen.stream().map(NodeRun::id).collect(Collectors.toSet());
        Stream<PeerId> admitted =
                chosen.stream().filter(run -> position(run) >= threshold).map(NodeRun::id);
        Stream<PeerId> excluded = Stream.concat(
                        unchosen.filter(run -> position(run) < threshold).map(NodeRun::id), voters.members().stream())
                .filter(node -> !holders.contains(node));
        return new Admission(
                threshold,
                admitted.map(PeerId::name).toList(),
                excluded.map(PeerId::name).toList(),
                chosen.size());
    }

    static boolean isStorable(Admission admission) {
        return RolloutText.of(admission).getBytes(StandardCharsets.UTF_8).length <= RolloutText.BYTES_MAX;
    }

    private boolean isVoter(NodeRun run) {
        return voters.members().contains(run.id());
    }

    private long position(NodeRun run) {
        return rollout.position(run.id().name());
    }
}
