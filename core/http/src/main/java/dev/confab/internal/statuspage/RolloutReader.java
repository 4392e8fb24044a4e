package dev.confab.internal.statuspage;

import dev.confab.history.AuditChange;
import dev.confab.history.Comparison;
import dev.confab.internal.history.ComparisonText;
import dev.confab.internal.rollout.RolloutStatuses;
import dev.confab.rollout.RolloutStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Picks what the page shows of rollouts. */
final class RolloutReader {

    private static final int SHOWN_MAX = 20;
    private static final int ENDED_SHOWN_MAX = 2;
    private static final int NAMES_MAX = 8;

    private RolloutReader() {}

    static List<StatusReport.RolloutView> read(RolloutStatuses statuses, boolean hasValues) {
        List<StatusReport.RolloutView> latest = statuses.latest(SHOWN_MAX, rollout -> view(rollout, hasValues));
        long open = latest.stream().filter(rollout -> rollout.abort() != null).count();
        return latest.stream().limit(open + ENDED_SHOWN_MAX).toList();
    }

    private static StatusReport.RolloutView view(RolloutStatus rollout, boolean hasValues) {
        List<AuditChange> keys = new ArrayList<>();
        rollout.changes()
                .forEach((namespace, changes) ->
                        changes.keys().forEach(key -> keys.add(change(namespace, changes, key))));
        return new StatusReport.RolloutView(
                rollout.id(),
                rollout.progress(),
                Excerpt.of(rollout.audience().toString()),
                Excerpt.of(rollout.author()),
                Excerpt.of(rollout.reason()),
                Excerpt.ofMessage(rollout.note()),
                keys.stream()
                        .limit(NAMES_MAX)
                        .map(ChangeReader::keyChange)
                        .map(key -> hasValues ? key : key.withoutValues())
                        .toList(),
                keys.size(),
                rollout.nodes().stream().limit(NAMES_MAX).toList(),
                rollout.nodes().size(),
                Excerpt.ofMessage(rollout.localState()),
                rollout.phase().isOpen() ? "confab rollout abort " + rollout.id() : null);
    }

    private static AuditChange change(String namespace, Comparison changes, String key) {
        ComparisonText sides = new ComparisonText(changes, any -> false);
        return new AuditChange(
                "value", namespace, key, Optional.ofNullable(sides.before(key)), Optional.ofNullable(sides.after(key)));
    }
}
