package dev.confab.internal.rollout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Tells a value that shuts processes down from a deployment. Both end holders in order, and both are followed by new pods.
 *
 * <p>A holder that leaves before its probation is over is a suspect. It is cleared if its application is being restarted, deployed or
 * scaled, and another holder, which took the candidates in the same way, stays. A suspect that is not cleared within a grace period
 * counts against the rollout. Confined to the node loop.
 */
final class Departures {

    /** So many that count abort the rollout. */
    static final int COUNTED_MAX = 2;

    private static final long GRACE_NANOS_MIN = TimeUnit.SECONDS.toNanos(30);
    private static final long GRACE_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

    private final long observationNanos;
    private final long probationNanos;
    private final long graceNanos;
    private final List<NodeRun> suspects = new ArrayList<>();
    private final Map<String, Integer> earlyLeavesByApplication = new HashMap<>();
    private final Map<String, Long> lastJoinByApplication = new HashMap<>();
    private final Map<String, Long> lastHarmlessLeaveByApplication = new HashMap<>();

    Departures(Duration observation) {
        this.observationNanos = observation.toNanos();
        this.probationNanos = Trial.probationNanos(observation);
        this.graceNanos = Math.max(GRACE_NANOS_MIN, Math.min(2 * observationNanos, GRACE_NANOS_MAX));
    }

    void onJoined(NodeRun run) {
        lastJoinByApplication.put(run.application(), run.seenNanos);
    }

    void onLeft(NodeRun run) {
        if (run.isHolder() && run.wellNanos(run.endedNanos) < probationNanos) {
            suspects.add(run);
        } else {
            lastHarmlessLeaveByApplication.put(run.application(), run.endedNanos);
        }
        if (!run.isHolder()) {
            earlyLeavesByApplication.remove(run.application());
        } else if (run.wellNanos(run.endedNanos) < observationNanos) {
            earlyLeavesByApplication.merge(run.application(), 1, Integer::sum);
        }
    }

    /** How many holders in a row left before they had been well for the observation time, while no other node of their application did. */
    int earlyLeaves() {
        return earlyLeavesByApplication.values().stream().reduce(0, Integer::sum);
    }

    void observeAgain() {
        earlyLeavesByApplication.clear();
    }

    /** A step that has passed shows that running nodes can take the candidates. It does not show that nodes can start with them. */
    void onNextStep() {
        suspects.removeIf(suspect -> !suspect.hasStartedWithCandidates);
    }

    /** Clears the suspects whose successor has stayed. */
    void clear(List<NodeRun> holders, long nowNanos) {
        suspects.removeIf(
                suspect -> successors(suspect, holders).anyMatch(next -> next.wellNanos(nowNanos) >= probationNanos));
    }

    /** The holders that clear that suspect if they stay. After scaling down there may be no later holder. An earlier one will do if
     * others have left too, or if the suspect was not among the readers. */
    private Stream<NodeRun> successors(NodeRun suspect, List<NodeRun> holders) {
        boolean haveOthersLeft = isAround(suspect, lastHarmlessLeaveByApplication);
        boolean hasOneJoined = isAround(suspect, lastJoinByApplication);
        boolean isBystander = suspect.reads.isEmpty() && holders.stream().anyMatch(each -> !each.reads.isEmpty());
        return holders.stream()
                .filter(next ->
                        haveOthersLeft || isBystander || (hasOneJoined && next.takenNanos - suspect.takenNanos > 0))
                .filter(next -> next.isOfSameApplicationAs(suspect) && next.readsAllOf(suspect))
                .filter(next -> next.hasStartedWithCandidates || !suspect.hasStartedWithCandidates);
    }

    /** A rolling deployment starts the new pod before it stops the old one, so what happened shortly before counts too. */
    private boolean isAround(NodeRun suspect, Map<String, Long> lastByApplication) {
        Long last = lastByApplication.get(suspect.application());
        return last != null && suspect.endedNanos - last <= graceNanos;
    }

    List<NodeRun> suspects() {
        return suspects;
    }

    /** The suspects whose grace period is over, unless a successor that came in time is still on probation. */
    List<NodeRun> counted(List<NodeRun> holders, long nowNanos) {
        return suspects.stream()
                .filter(suspect -> counts(suspect, holders, nowNanos))
                .toList();
    }

    /** A deployment does not stop the pods that it has just started, so a failed start gets the shortest grace period. */
    private boolean counts(NodeRun suspect, List<NodeRun> holders, long nowNanos) {
        long dueNanos = suspect.endedNanos + (suspect.hasStartedWithCandidates ? GRACE_NANOS_MIN : graceNanos);
        return nowNanos - dueNanos >= 0
                && successors(suspect, holders).allMatch(next -> next.takenNanos - dueNanos > 0);
    }

    /** Whether enough holders to abort the rollout have left, and nothing else has happened to their applications. */
    boolean areUnexplained() {
        return suspects.stream()
                        .filter(suspect -> !isAround(suspect, lastJoinByApplication)
                                && !isAround(suspect, lastHarmlessLeaveByApplication))
                        .count()
                >= COUNTED_MAX;
    }
}
