package dev.confab.cli;

import dev.confab.RolloutControl;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.Passwords;
import dev.confab.rollout.Evidence;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the nodes of a rollout's step made of its candidates. Immutable.
 *
 * @param isReached whether the evidence is of the awaited step, or of a later one
 */
record StepReport(RolloutStatus rollout, boolean isReached, Evidence evidence) {

    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    /** Waits until the nodes of that step have applied the candidates, one is unwell, the rollout has ended, or the time is over. */
    static StepReport await(RolloutControl rollout, int step, Duration atMost) {
        long untilNanos = System.nanoTime() + atMost.toNanos();
        while (true) {
            boolean isReached = rollout.status().step() >= step;
            Evidence evidence = ClusterCommand.await(rollout.evidence());
            StepReport report = new StepReport(rollout.status(), isReached, evidence);
            if (report.exitCode() != ExitCode.NO_QUORUM || System.nanoTime() - untilNanos >= 0) {
                return report;
            }
            ClusterCommand.await(rollout.awaitEnd(ASK_AGAIN));
        }
    }

    /** Returns the report of the write with this added. Standard output stays as it is, because scripts take it for the id. */
    Report after(Report write) {
        return new Report(exitCode(), write.text(), write.complaint(), write.json()).with(complaint(), json());
    }

    private int exitCode() {
        if (rollout.phase() == RolloutPhase.ABORTED || !evidence.unwell().isEmpty()) {
            return ExitCode.REFUSED;
        }
        boolean isApplied = isReached && !evidence.well().isEmpty() && missing().isEmpty();
        return isApplied || rollout.phase() == RolloutPhase.PROMOTED ? ExitCode.DONE : ExitCode.NO_QUORUM;
    }

    private List<String> missing() {
        List<String> nodes = new ArrayList<>(evidence.pending());
        nodes.addAll(evidence.silent());
        return nodes;
    }

    private String complaint() {
        List<String> lines = new ArrayList<>();
        evidence.unwell().forEach((node, fault) -> lines.add(node + " is unwell, so the leader aborts it: " + fault));
        if (!rollout.phase().isOpen()) {
            lines.add("rollout " + rollout.id() + " was " + rollout.phase() + ": " + rollout.note());
        } else if (exitCode() == ExitCode.DONE) {
            int nodes = evidence.well().size();
            lines.add("applied by " + nodes + " of " + nodes + (nodes == 1 ? " node" : " nodes"));
        } else if (exitCode() == ExitCode.NO_QUORUM) {
            String by = missing().isEmpty() ? "" : " by " + String.join(", ", missing());
            lines.add("the step is not applied yet" + by + "; see confab rollout show " + rollout.id());
        }
        return lines.stream()
                .map(line -> Escapes.line(Passwords.masked(line)) + "\n")
                .collect(Collectors.joining());
    }

    private Map<String, Object> json() {
        return Json.object(
                "phase", rollout.phase().toString(),
                "note", rollout.note(),
                "applied", evidence.well().keySet(),
                "rejecting", evidence.unwell(),
                "pending", evidence.pending(),
                "silent", evidence.silent());
    }
}
