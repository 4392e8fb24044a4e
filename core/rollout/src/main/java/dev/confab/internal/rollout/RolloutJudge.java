package dev.confab.internal.rollout;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.rollout.Admission;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.Clients;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides from the nodes' reports what becomes of one open rollout. Stepped from outside: {@link #beginRound} before each round of questions,
 * and {@link #onClients} and {@link #decide} after it. Voters that do not lead only begin rounds, so that a new leader knows who had the candidates. Confined
 * to the node loop.
 */
final class RolloutJudge {

    /** How long it waits for nodes to admit, and for evidence beyond a second observation time, before it pauses. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** So many restarts without a goodbye during a step are a crash loop that is too fast for the failure detector. */
    private static final int CRASHES_MAX = 2;

    private final RolloutKeys keys;
    private final Fleet fleet;
    private final ClientMembers clientMembers;
    private final Set<PeerId> overruled = new HashSet<>();
    private List<PeerId> pausedFor = List.of();
    private Readers readers;
    private ClientReaders clients;
    private RolloutRecord rollout;
    private Round round = new Round(-1, Map.of(), Set.of(), 0);
    private RolloutAccess access = RolloutAccess.OFF;
    private boolean needsOtherHolders;
    private long sinceNanos;
    private OptionalLong restartPauseRevision = OptionalLong.empty();

    RolloutJudge(RolloutRecord rollout, RolloutKeys keys) {
        this.rollout = rollout;
        this.keys = keys;
        this.readers = new Readers(rollout, keys);
        this.clients = new ClientReaders(keys, Clients.NONE);
        this.fleet = new Fleet(rollout);
        this.clientMembers = new ClientMembers(rollout, keys);
    }

    /** Takes note of who has the candidates. The observation begins again with each step, each term, and after a pause. */
    void beginRound(RolloutRecord latest, Round next, RolloutAccess latestAccess) {
        boolean isNextStep = latest.progress().step() != rollout.progress().step();
        boolean beginsAgain = isNextStep
                || latest.progress().latestStep() != rollout.progress().latestStep()
                || isRunning(latest) != isRunning(rollout)
                || next.ledTerm() != round.ledTerm();
        if (isRunning(latest) && !isRunning(rollout)) {
            readers = new Readers(latest, keys); // whoever resumes it goes on without the readers that are gone
            clientMembers.onResumed();
        } else if (readers.isStale(latestAccess)) {
            readers = new Readers(latest, keys);
        }
        trackResumes(latest, isNextStep);
        access = latestAccess;
        rollout = latest;
        round = next;
        if (isNextStep) {
            fleet.departures().onNextStep();
        }
        fleet.onRound(latest, next.with(clientMembers.members()), access);
        if (beginsAgain) {
            observeAgain();
        }
        needsOtherHolders = !latest.isForRequests() && (isStepRequested() || hasWrongHolders());
    }

    private void observeAgain() {
        sinceNanos = round.nowNanos();
        fleet.observeAgain();
    }

    /** Whether there are too few or too many, or a key has none of its readers among them. */
    private boolean hasWrongHolders() {
        StepCount count = new StepCount(rollout.plan(), step(), fleet, run -> true);
        if (!count.withoutSpare(Set.copyOf(fleet.holders())).isEmpty()) {
            return true;
        } else if (step().label().isPresent()) {
            return fleet.living()
                    .anyMatch(run -> !run.isIncluded && rollout.plan().reaches(step(), run.labels()));
        }
        List<NodeRun> places = Stream.concat(fleet.holders().stream(), fleet.restarting().stream())
                .toList();
        return count.among(places) < count.wanted()
                || count.surplus(places) > 0
                || !readers.untriedBy(places.stream().map(run -> run.reads)).isEmpty();
    }

    /** Whether the next round has to ask that node. All are asked only to choose nodes, at the end of a step, and if a voter is gone. */
    boolean needsReportOf(Member node, VoterRisk voters) {
        return fleet.includes(node.id())
                || fleet.awaitsReachOf(node.id())
                || isUnidentified(node)
                || (asksAll(voters) && !node.state().isGone());
    }

    /** Whether every voter has to ask that node, so that as the next leader it knows whose death counts. */
    boolean isUnidentified(Member node) {
        return fleet.isUnidentified(node.id());
    }

    /** Takes the answers on a voter that does not lead. */
    void identify(Reports reports) {
        fleet.identify(clientMembers.addedTo(reports));
    }

    /** Whether it has to know what all clients read before it decides: if a key has no reader, and a step is over or finds no holder. */
    boolean needsKeysOfClients() {
        boolean isDue = isObserved() || (fleet.holders().isEmpty() && mayPauseAfter(PATIENCE_NANOS));
        return isDue && !readers.unread().isEmpty();
    }

    void onClients(Clients found) {
        clients = ClientReaders.withoutParticipants(keys, needsKeysOfClients() ? found : Clients.NONE, access);
        long withdrawn = clientMembers.withdrawn();
        clientMembers.onSurvey(rollout, found, access, round.nowNanos());
        List<Member> members = clientMembers.members();
        fleet.onClients(round.with(members), members, clientMembers.discovered());
        if (clientMembers.withdrawn() > withdrawn) {
            readers = new Readers(rollout, keys); // later rounds find the keys that only those clients read
            observeAgain();
        }
    }

    /** See {@link ClientMembers#namedIn}. */
    List<String> clientsNamedIn(String note) {
        return clientMembers.namedIn(note);
    }

    /** See {@link ClientMembers#takeWarnings}. */
    List<String> takeWarnings() {
        return clientMembers.takeWarnings(fleet.holders());
    }

    private boolean asksAll(VoterRisk voters) {
        return needsOtherHolders || isObserved() || !voters.gone().isEmpty();
    }

    Optional<Command> decide(Reports ofNodes, VoterRisk voters) {
        Reports answers = clientMembers.addedTo(ofNodes);
        Reports reports = answers.permittedBy(access);
        readers.learn(round.with(clientMembers.members()).nodes().values(), reports.withKeysFor(access));
        readers.learnOfLeftOut(answers, access);
        fleet.onReports(reports, readers);
        Optional<String> fault = fault(reports);
        if (fault.isPresent()) {
            return control(RolloutAction.ABORT, fault.get() + cutOffHolders(reports));
        } else if (rollout.isForRequests()) {
            return conclude(reports);
        } else if (voters.gone().isEmpty()
                && clientMembers.isSettling(fleet.holders().size())) {
            return Optional.empty();
        }

        StepPlanner planner = new StepPlanner(rollout, fleet, readers, reports, voters);
        if (asksAll(voters) && mayAdmit()) {
            planner.fill(step());
        }
        if (planner.hasChanges() || (isStepRequested() && planner.holders() > 0)) {
            return admit(planner);
        } else if (fleet.hasOpenSuspects()) {
            return Optional.empty();
        }
        return planner.holders() == 0 ? pauseWithoutHolders(voters) : conclude(reports);
    }

    private String cutOffHolders(Reports reports) {
        List<NodeRun> silent = fleet.holders().stream()
                .filter(run -> !reports.hasAnswered(run.id()))
                .toList();
        boolean isNamedByFault = silent.size() == 1
                && fleet.holders().stream()
                        .filter(run -> fault(run, reports).isPresent())
                        .toList()
                        .equals(silent);
        return silent.isEmpty() || isNamedByFault
                ? ""
                : "; if they are only cut off, these nodes still have the candidates: "
                        + NameList.of(
                                silent.stream().map(run -> run.id().name()).toList());
    }

    private Optional<String> fault(Reports reports) {
        return fleet.holders().stream()
                .flatMap(run -> fault(run, reports).map(fault -> Wording.named(run.id()) + ": " + fault).stream())
                .findFirst()
                .or(fleet::departureFault);
    }

    private Optional<String> fault(NodeRun holder, Reports reports) {
        String reported = reports.of(holder.id()).about(rollout.id()).fault();
        if (!reported.isEmpty()) {
            return Optional.of(reported);
        } else if (holder.member.state() == MemberState.DEAD && !reports.hasAnswered(holder.id())) {
            return Optional.of(LastRun.DIED.fault()
                    + (ClientAlias.isAlias(holder.id().name()) ? ", or cannot reach its URL" : ""));
        }
        return holder.crashes >= CRASHES_MAX
                ? Optional.of("it restarted " + CRASHES_MAX + " times during the step without closing its node")
                : Optional.empty();
    }

    private Optional<Command> admit(StepPlanner planner) {
        Admission admission = planner.admission(step());
        if (mayAdmit() && StepPlanner.isStorable(admission)) {
            return Optional.of(new Command.AdmitNodes(rollout.id(), rollout.revision(), admission));
        }
        return planner.hasWithdrawals()
                ? control(RolloutAction.ABORT, "a voter is gone, and the quorum depends on a node with the candidates")
                : pauseAfter(0, StepPlanner.TOO_MANY_NAMES);
    }

    private Optional<Command> pauseWithoutHolders(VoterRisk voters) {
        Audience audience = rollout.plan().audience();
        if (!voters.gone().isEmpty()) {
            return pauseAfter(evidenceNanosMax(), "none of the " + audience + " can take it while a voter is gone");
        }
        if (step().label().isPresent()) {
            return pauseAfter(PATIENCE_NANOS, withLeftOut(Wording.nobodyFor(step())));
        }
        String why = fleet.living().findAny().isPresent()
                ? "none of the " + audience + " can take it: the leader and a majority of the voters never do"
                : "there are no " + audience;
        String detail =
                clients.untried(readers.unread()).map(text -> "; " + text).orElse("");
        return pauseAfter(PATIENCE_NANOS, withLeftOut(why) + detail);
    }

    private Optional<Command> conclude(Reports reports) {
        if (!isObserved()) {
            return Optional.empty();
        }
        StepEvidence evidence = new StepEvidence(rollout, fleet, readers, reports.withKeysFor(access), overruled);
        List<PeerId> doubting = evidence.doubting();
        if (!doubting.isEmpty()) {
            return pauseForDoubts(doubting, reports);
        }
        Optional<String> gap = clientMembers
                .unreportedAmong(fleet.holders())
                .or(() -> evidence.gap(keys, sinceNanos))
                .or(() -> readers.leftOut(access))
                .or(() -> clients.unknown(readers.unread()))
                .or(() -> clientMembers.gap(readers.unread()));
        Optional<String> untried = clients.untried(readers.unread());
        if (gap.isEmpty() && untried.isPresent()) {
            return control(RolloutAction.PAUSE, untried.get());
        } else if (gap.isEmpty() && evidence.needsRestartForAll(keys) && !hasPausedForRestart()) {
            restartPauseRevision = OptionalLong.of(rollout.revision());
            return control(
                    RolloutAction.PAUSE,
                    "nothing was tried, since every key needs a restart (" + keys.describe(keys.all())
                            + "); restart a holder, test it yourself, then resume or abort; or resume to go on untried");
        }
        return gap.isPresent()
                ? pauseAfter(evidenceNanosMax(), withLeftOut("too little evidence: " + gap.get()))
                : control(RolloutAction.ADVANCE, withMissingKey(evidence.note(keys)));
    }

    private Optional<Command> pauseForDoubts(List<PeerId> doubting, Reports reports) {
        String why = reports.gaps(rollout.id(), doubting.stream()).collect(Collectors.joining("; ")) + " ("
                + reports.of(doubting.get(0)).about(rollout.id()).pendingReason() + ")";
        boolean areOnlySlower = doubting.stream()
                .allMatch(node -> reports.of(node).about(rollout.id()).coverage() == RequestCoverage.SLOWER);
        String advice = "; abort it, or resume it if the candidates are not the cause"
                + (areOnlySlower ? " or are meant to be slower" : "");
        Optional<Command> pause = pauseAfter(evidenceNanosMax(), why + advice);
        pausedFor = pause.isPresent() ? doubting : List.of();
        return pause;
    }

    /** Only whoever resumes the pause that named the doubts overrules them, and only for this step. */
    private void trackResumes(RolloutRecord latest, boolean isNextStep) {
        if (isNextStep) {
            overruled.clear();
        } else if (isRunning(latest) && !isRunning(rollout)) {
            overruled.addAll(pausedFor);
        }
        if (isRunning(latest) || isNextStep) {
            pausedFor = latest.revision() == rollout.revision() ? pausedFor : List.of();
        }
    }

    /** A rollout that was resumed after that pause is not paused again. A pause that has not changed the record is proposed again. */
    private boolean hasPausedForRestart() {
        return restartPauseRevision.isPresent() && restartPauseRevision.getAsLong() != rollout.revision();
    }

    /** Adds to the reason for a pause what the nodes lack that were left out. */
    private String withLeftOut(String why) {
        return fleet.withoutKey() > 0 && fleet.living().findAny().isEmpty()
                ? access.nobodyHasKey(rollout.plan().audience(), fleet.withoutKey())
                : withMissingKey(withMissingGrant(why));
    }

    private String withMissingKey(String note) {
        return fleet.withoutKey() == 0 ? note : note + "; " + access.leftOutForKey(fleet.withoutKey());
    }

    /** If there is no holder, and nodes were left out, the reason for a pause names the grant that they lack. */
    private String withMissingGrant(String why) {
        List<String> denied = fleet.leftOut()
                .flatMap(run -> Stream.ofNullable(run.certificate))
                .filter(certificate -> !access.permits(certificate))
                .toList();
        if (denied.isEmpty() || !fleet.holders().isEmpty()) {
            return why;
        }
        return fleet.living().findAny().isEmpty()
                ? access.nobodyHasRead(rollout.plan().audience(), denied)
                : why + "; other nodes lack READ: " + access.advice(denied);
    }

    private long evidenceNanosMax() {
        return 2 * rollout.plan().observation().toNanos() + PATIENCE_NANOS;
    }

    private Optional<Command> pauseAfter(long nanos, String why) {
        return mayPauseAfter(nanos) ? control(RolloutAction.PAUSE, why) : Optional.empty();
    }

    /** The time begins again when the holders change: a deployment can take longer than any step. */
    private boolean mayPauseAfter(long nanos) {
        return fleet.unchangedNanos() >= nanos && (isRunning(rollout) || isStepRequested());
    }

    private Optional<Command> control(RolloutAction action, String note) {
        return Optional.of(new Command.ControlRollout(rollout.id(), action, rollout.revision(), note));
    }

    /** The step at which it is, or is about to be; the first if it was paused before that. */
    private Step step() {
        return rollout.plan().step(Math.max(1, rollout.progress().latestStep()));
    }

    private boolean isStepRequested() {
        return rollout.progress().requestedStep() > 0;
    }

    private boolean mayAdmit() {
        return isStepRequested() || rollout.progress().step() > 0;
    }

    private static boolean isRunning(RolloutRecord rollout) {
        return rollout.progress().phase() == RolloutPhase.RUNNING;
    }

    private boolean isObserved() {
        return isRunning(rollout)
                && round.nowNanos() - sinceNanos >= rollout.plan().observation().toNanos();
    }
}
