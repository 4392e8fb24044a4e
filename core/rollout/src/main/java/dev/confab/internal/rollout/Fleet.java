package dev.confab.internal.rollout;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.rollout.Step;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The audience of one rollout as a voter sees it: who starts, who has the candidates, who leaves. Confined to the node loop. */
final class Fleet {

    /** How long the place of a holder that has left is kept for its restart. */
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The same for a running node that left soon after it took the candidates. Another holder shows sooner whether they were the reason. */
    private static final long SUSPECT_RESTART_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final SortedMap<PeerId, NodeRun> runs = new TreeMap<>(); // the latest of each node
    private final Map<String, NodeRun> lastNewNameByApplication = new HashMap<>();
    private final Departures departures;
    private RolloutRecord rollout;
    private RolloutAccess access = RolloutAccess.OFF;
    private boolean isFirstRound = true;
    private boolean isLeading;
    private long nowNanos;
    private long changedNanos;

    Fleet(RolloutRecord rollout) {
        this.rollout = rollout;
        this.departures = new Departures(rollout.plan().observation());
    }

    void onRound(RolloutRecord latest, Round round, RolloutAccess latestAccess) {
        rollout = latest;
        access = latestAccess;
        nowNanos = round.nowNanos();
        isLeading = round.ledTerm() > 0;
        runs.keySet().removeIf(node -> !isInAudience(round.nodes().get(node)));
        runs.values().forEach(this::checkAccess);
        departures.suspects().removeIf(suspect -> !access.permits(suspect.certificate));
        round.nodes().values().stream()
                .filter(this::isInAudience)
                .forEach(node -> update(node, round.left().contains(node.id())));
        isFirstRound = false;
        departures.onRound(holders(), nowNanos);
    }

    /**
     * Takes the clients as this round's survey has found them.
     *
     * @param discovered those that may have run for long, although this voter did not know them
     */
    void onClients(Round round, List<Member> clients, Set<PeerId> discovered) {
        runs.keySet().removeIf(node -> !isInAudience(round.nodes().get(node)));
        clients.stream().filter(this::isInAudience).forEach(client -> {
            if (discovered.contains(client.id())) {
                begin(client, false);
            }
            update(client, false);
        });
    }

    private boolean isInAudience(@Nullable Member node) {
        return node != null && NodeAudience.matches(rollout.plan().audience(), node);
    }

    private void update(Member node, boolean hasLeft) {
        NodeRun run = runs.get(node.id());
        if (run != null && !run.hasEnded && hasLeft && !node.state().isGone()) {
            follow(run, run.member.as(MemberState.LEFT));
        }
        if (run == null || (run.hasEnded && node.incarnation() > run.member.incarnation())) {
            run = begin(node, !isFirstRound);
        }
        if (!run.hasEnded) {
            follow(run, node);
        }
    }

    /** A node that is first seen when it has left had a run too short for a round. One that is first seen dead died earlier. */
    private NodeRun begin(Member node, boolean isNewcomer) {
        boolean isPast = node.state() == MemberState.DEAD || (!isNewcomer && node.state() == MemberState.LEFT);
        NodeRun run = new NodeRun(node, isNewcomer, nowNanos);
        NodeRun last = runs.put(node.id(), run);
        run.hasNewName = last == null;
        if (last != null && last.isPermitted) {
            run.everRead.or(last.everRead);
            run.reach = last.reach;
            run.crashes = last.crashes;
            run.certificate = last.certificate; // the candidates may end this run before it is asked
            run.keyPrefixes = last.keyPrefixes;
        }
        run.hasEnded = isPast;
        if (!isPast && NodeAudience.includes(rollout, node)) {
            run.take(nowNanos);
        }
        if (!isNewcomer) {
            run.wellSinceNanos -= Trial.PROBATION_NANOS_MAX; // it took the candidates before this voter started
        }
        checkAccess(run);
        return run;
    }

    /** A node joins the rollout when it is first permitted to. */
    private void checkAccess(NodeRun run) {
        boolean wasPermitted = run.isPermitted;
        run.isPermitted = access.permits(run.certificate) && access.hasKeys(run.keyPrefixes);
        if (wasPermitted || !run.isPermitted || run.hasEnded) {
            return;
        }
        noteChangeOf(run);
        if (run.isNewcomer) {
            departures.onJoined(run);
            if (run.hasNewName) {
                lastNewNameByApplication.put(run.application, run);
            }
        }
    }

    /** A node can take the candidates and end between two rounds. */
    private void follow(NodeRun run, Member node) {
        run.member = node;
        if (run.isIncluded != NodeAudience.includes(rollout, node)) {
            changedNanos = run.isPermitted ? nowNanos : changedNanos;
            if (run.isIncluded) {
                run.isIncluded = false;
            } else {
                run.take(nowNanos);
            }
        }
        if (node.state() == MemberState.LEFT) {
            leave(run);
        } else if (node.state() == MemberState.DEAD && !isDeathAFault(run)) {
            run.hasEnded = true;
        }
    }

    /** Such a run stays, for the judge to find. Only the leader knows which nodes a rollout for requests affects. */
    private boolean isDeathAFault(NodeRun run) {
        return run.isHolder() && (isLeading || !rollout.isForRequests());
    }

    private void leave(NodeRun run) {
        run.hasEnded = true;
        run.endedNanos = nowNanos;
        noteChangeOf(run);
        if (run.isPermitted && !rollout.isForRequests()) {
            departures.onLeft(run);
        }
    }

    private void noteChangeOf(NodeRun run) {
        if (run.isHolder() && !rollout.isForRequests()) {
            changedNanos = nowNanos;
        }
    }

    /** Takes note of who the nodes are, and nothing else. */
    void identify(Reports reports) {
        running().forEach(run -> {
            run.certificate = reports.certificates().getOrDefault(run.id(), run.certificate);
            if (reports.hasAnswered(run.id())) {
                run.keyPrefixes = reports.of(run.id()).keyPrefixes();
            }
            checkAccess(run);
        });
    }

    /** Whether that node counts only after it has proven its certificate and named its keys. */
    boolean isUnidentified(PeerId node) {
        NodeRun run = runs.get(node);
        return run != null && !run.hasEnded && !run.isPermitted && run.certificate == null;
    }

    void onReports(Reports reports, Readers readers) {
        identify(reports);
        for (NodeRun run : living().toList()) {
            NodeReport report = reports.byNode().get(run.id());
            if (report != null) {
                onReport(runOf(run, report), report, readers.readBy(run.id(), reports));
            }
        }
    }

    /** A crash and a restart can be too quick for the failure detector. */
    private NodeRun runOf(NodeRun known, NodeReport report) {
        if (known.start == null || known.start == report.start()) {
            return known;
        }
        known.crashes += known.isHolder() ? 1 : 0;
        leave(known);
        return begin(known.member.as(MemberState.ALIVE), true);
    }

    private void onReport(NodeRun run, NodeReport report, BitSet reads) {
        NodeReport.Finding finding = report.about(rollout.id());
        run.start = report.start();
        if (finding.coverage()
                .whyPending()
                .isEmpty()) { // else it has applied the candidates, and its probation goes on
            run.wellSinceNanos = nowNanos - Math.max(0, finding.wellNanos());
        }
        run.reach = Collections.max(List.of(run.reach, report.reach(rollout.id())));
        run.everRead.or(reads);
        run.reads = isYoung(run) ? run.everRead : reads;
        run.isUnaffected = rollout.isForRequests() && finding.keys().reached().isEmpty() && finding.servedStep() == 0;
    }

    /** Begins to count crashes anew. */
    void observeAgain() {
        runs.values().forEach(run -> run.crashes = 0);
        changedNanos = nowNanos;
    }

    private Stream<NodeRun> running() {
        return runs.values().stream().filter(run -> !run.hasEnded);
    }

    /** The running nodes that take part. */
    Stream<NodeRun> living() {
        return running().filter(run -> run.isPermitted);
    }

    /** The running nodes that lack READ or a key, or have not shown that they have them. */
    Stream<NodeRun> leftOut() {
        return running().filter(run -> !run.isPermitted);
    }

    /** How many running nodes are left out only because they lack a key. */
    long withoutKey() {
        return leftOut()
                .filter(run -> run.keyPrefixes != null && access.permits(run.certificate))
                .count();
    }

    /** The nodes that have the candidates, those that died with them included. */
    List<NodeRun> holders() {
        return living().filter(NodeRun::isHolder).toList();
    }

    /** Whether a node of that name runs and is to have the candidates. */
    boolean includes(PeerId node) {
        NodeRun run = runs.get(node);
        return run != null && !run.hasEnded && run.isIncluded;
    }

    /** Whether a node of that name runs, and may not have said yet what it reads. */
    boolean awaitsReachOf(PeerId node) {
        NodeRun run = runs.get(node);
        return run != null
                && !run.hasEnded
                && run.isPermitted
                && (run.reach == NodeRun.Reach.UNKNOWN || (isYoung(run) && run.reach != NodeRun.Reach.READER));
    }

    /** The holders that have left, and whose place is kept because they may return. */
    List<NodeRun> restarting() {
        return runs.values().stream()
                .filter(run -> run.hasEnded && run.isHolder() && NodeAudience.includes(rollout, run.member))
                .filter(this::mayReturn)
                .toList();
    }

    /**
     * After a failed start only another start can show whether the candidates are to blame, so no running node takes its place early.
     * The last stable instance of an application does not replace it early either.
     */
    private boolean mayReturn(NodeRun left) {
        boolean isSuspect = departures.suspects().contains(left);
        boolean needsAStart = isSuspect && left.mayHaveStartedWithCandidates();
        NodeRun newcomer = lastNewNameByApplication.get(left.application);
        boolean isReplaced = newcomer != null
                && !newcomer.hasEnded
                && left.endedNanos - newcomer.seenNanos <= (needsAStart ? 0 : RESTART_NANOS);
        boolean isUrgent = isSuspect
                && !needsAStart
                && living().filter(left::isOfSameApplicationAs).count() > 1;
        return !isReplaced && nowNanos - left.endedNanos < (isUrgent ? SUSPECT_RESTART_NANOS : RESTART_NANOS);
    }

    /** Whether some of those holders have the step's label, and read all that nodes with it read. True if the step names no label. */
    boolean isLabelCovered(Step step, Collection<NodeRun> holders) {
        List<NodeRun> labelled =
                holders.stream().filter(run -> run.hasLabelOf(step)).toList();
        BitSet untried = new BitSet();
        living().filter(run -> run.hasLabelOf(step)).forEach(run -> untried.or(run.reads));
        labelled.forEach(run -> untried.andNot(run.reads));
        return step.label().isEmpty() || (!labelled.isEmpty() && untried.isEmpty());
    }

    Departures departures() {
        return departures;
    }

    /** Whether it started within the last minute. */
    boolean isYoung(NodeRun run) {
        return run.isNewcomer && nowNanos - run.seenNanos < Trial.PROBATION_NANOS_MAX;
    }

    boolean isOnProbation(NodeRun holder) {
        return departures.isOnProbation(holder, nowNanos);
    }

    /** Whether it is still open if a departure counts. */
    boolean hasOpenSuspects() {
        return departures.suspects().size()
                > departures.counted(holders(), nowNanos).size();
    }

    /** Why the departures abort the rollout; empty if they do not. */
    Optional<String> departureFault() {
        return departures.fault(holders(), nowNanos);
    }

    /** For how long the holders have been the same during this observation. */
    long unchangedNanos() {
        return nowNanos - changedNanos;
    }
}
