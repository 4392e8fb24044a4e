package dev.confab.cli.write;

import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import java.util.List;

/**
 * What a write would do. Immutable.
 *
 * @param position the write does exactly this if its namespace has not changed since
 */
public record Preview(String position, long revision, List<DifferenceView> differences, RolloutNotices rollouts) {
    /** Makes a dry run, and throws what the write would fail with. */
    static Preview of(ClusterClient cluster, ApiRequest write) {
        DryRunView dryRun = cluster.dryRun(write);
        DryRunReport.refusal(dryRun).ifPresent(refusal -> {
            throw refusal;
        });
        return new Preview(dryRun.position(), dryRun.revision(), titled(dryRun), RolloutNotices.ofDryRun(dryRun));
    }

    /** Returns its differences without "(dry run)" in their titles, since they are going to be written. */
    public static List<DifferenceView> titled(DryRunView dryRun) {
        return dryRun.differences().stream()
                .map(diff -> diff.with(diff.from(), diff.to().replaceFirst(" \\(dry run\\)$", ""), diff.changes()))
                .toList();
    }

    /** Whether both change the same keys from and to the same values and places, and abort the same rollouts. */
    boolean hasEffectOf(Preview other) {
        return changes().equals(other.changes()) && rollouts.abortedIds().equals(other.rollouts.abortedIds());
    }

    private List<DifferenceView> changes() {
        return differences.stream()
                .filter(diff -> !diff.isEmpty())
                .map(diff -> diff.with("", "", diff.changes()))
                .toList();
    }
}
