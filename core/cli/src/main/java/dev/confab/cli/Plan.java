package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.DryRun;
import dev.confab.Rollback;
import dev.confab.RollbackPreview;
import dev.confab.history.Comparison;
import dev.confab.rollout.RolloutStatus;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a write would do at one revision. Immutable.
 *
 * @param revision the write does exactly this if its namespace has not changed since
 */
record Plan(String namespace, long revision, List<Comparison> differences, RolloutNotices rollouts) {

    /** Returns the plan of a dry run in that namespace, or throws what the write would fail with. */
    static Plan of(Confab confab, String namespace, DryRun dryRun) {
        List<Comparison> differences = dryRun.differences().entrySet().stream()
                .map(entry -> titled(entry.getKey(), entry.getValue()))
                .toList();
        return new Plan(namespace, dryRun.revision(), differences, rollouts(confab, namespace, dryRun));
    }

    /** As the other, for a rollback. */
    static Plan of(Confab confab, String namespace, Rollback rollback) {
        RollbackPreview preview = rollback.preview();
        return new Plan(
                namespace, preview.revision(), preview.differences(), rollouts(confab, namespace, rollback.dryRun()));
    }

    private static RolloutNotices rollouts(Confab confab, String namespace, DryRun dryRun) {
        dryRun.failure().ifPresent(failure -> {
            throw failure;
        });
        return RolloutNotices.of(confab, namespace, dryRun);
    }

    /** Whether both change the same keys from and to the same values, and abort the same rollouts. */
    boolean hasEffectOf(Plan other) {
        return changes().equals(other.changes()) && aborted().equals(other.aborted());
    }

    private List<Comparison> changes() {
        return differences.stream()
                .filter(difference -> !difference.isEmpty())
                .map(difference -> difference.isSealed() ? withoutNewValues(difference) : named("", "", difference))
                .toList();
    }

    /** Each dry run encrypts the same new values to other texts. */
    private static Comparison withoutNewValues(Comparison difference) {
        SortedMap<String, String> added = new TreeMap<>(difference.added());
        added.replaceAll((key, value) -> "");
        SortedMap<String, Comparison.Values> changed = new TreeMap<>(difference.changed());
        changed.replaceAll((key, values) -> new Comparison.Values(values.before(), ""));
        return new Comparison("", "", added, changed, difference.removed());
    }

    private List<String> aborted() {
        return rollouts.aborted().stream().map(RolloutStatus::id).toList();
    }

    /** A copy of a sealed comparison would show its values. */
    private static Comparison titled(String to, Comparison difference) {
        return difference.isSealed() ? difference : named(difference.from(), to, difference);
    }

    private static Comparison named(String from, String to, Comparison difference) {
        return new Comparison(from, to, difference.added(), difference.changed(), difference.removed());
    }
}
