package dev.confab.cli.write;

import dev.confab.cli.Diff;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import java.util.List;

/**
 * What a write would do. Immutable.
 *
 * @param position the write does exactly this if its namespace has not changed since
 */
public record Preview(String position, long revision, List<Diff> differences, RolloutNotices rollouts) {
    /** Makes a dry run, and throws what the write would fail with. */
    static Preview of(ClusterClient cluster, ApiRequest write) {
        DryRunView dryRun = cluster.dryRun(write);
        DryRunReport.refusal(dryRun).ifPresent(refusal -> {
            throw refusal;
        });
        List<Diff> differences =
                Diff.all(dryRun.differences()).stream().map(Preview::titled).toList();
        return new Preview(dryRun.position(), dryRun.revision(), differences, RolloutNotices.ofDryRun(dryRun));
    }

    /** Removes "(dry run)" from its title, since it is going to be written. */
    public static Diff titled(Diff diff) {
        return diff.titled(diff.comparison().from(), diff.comparison().to().replaceFirst(" \\(dry run\\)$", ""));
    }

    /** Whether both change the same keys from and to the same values and places, and abort the same rollouts. */
    boolean hasEffectOf(Preview other) {
        return changes().equals(other.changes()) && rollouts.abortedIds().equals(other.rollouts.abortedIds());
    }

    private List<Diff> changes() {
        return differences.stream()
                .filter(diff -> !diff.isEmpty())
                .map(diff -> diff.titled("", ""))
                .toList();
    }
}
