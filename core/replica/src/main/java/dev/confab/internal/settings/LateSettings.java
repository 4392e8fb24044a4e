package dev.confab.internal.settings;

import dev.confab.internal.settings.PendingRun.Status;
import dev.confab.settings.Rejection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports the settings whose code does not return, and then lets the {@link SettingBarrier} go on without them. A setting stays reported
 * while it lacks what others were told of. Confined to the node loop, except for {@link #present}.
 */
final class LateSettings {

    private final SettingBarrier barrier;
    private final Rejections rejections;
    private volatile Map<Binding<?>, Rejection> present = Map.of();

    LateSettings(SettingBarrier barrier, Rejections rejections) {
        this.barrier = barrier;
        this.rejections = rejections;
    }

    /** Those that were late at the last check, and why. */
    Map<Binding<?>, Rejection> present() {
        return present;
    }

    /** Whether a check could find anything. */
    boolean needsCheck() {
        return barrier.isAnyLagging() || !present.isEmpty();
    }

    void check(long nowNanos) {
        Map<Binding<?>, List<PendingRun>> lagging = barrier.pending();
        Map<Binding<?>, Rejection> before = present;
        Map<Binding<?>, Rejection> late = new LinkedHashMap<>();
        lagging.forEach((binding, runs) -> {
            if (binding.isLate(nowNanos)
                    || (before.containsKey(binding) && runs.get(0).isOvertaken())) {
                late.put(binding, binding.lateness());
            }
        });
        present = late;
        late.forEach((binding, rejection) -> {
            if (!before.containsKey(binding)) {
                rejections.late(rejection);
            }
        });
        lagging.forEach((binding, runs) -> release(binding, runs, nowNanos));
    }

    private void release(Binding<?> binding, List<PendingRun> runs, long nowNanos) {
        if (!binding.isBusy()) { // its run has failed for good
            barrier.release(binding, runs, Status.ENDED);
        } else if (present.containsKey(binding) && binding.isLate(nowNanos)) {
            barrier.release(binding, runs.subList(0, 1), Status.STUCK);
            barrier.release(binding, runs.subList(1, runs.size()), Status.SKIPPED);
        } else if (binding.isRetrying() && nowNanos - runs.get(0).createdNanos() > Binding.PATIENCE.toNanos()) {
            barrier.release(binding, runs, Status.SKIPPED); // not the setting's fault; the status names the shortage
        }
    }
}
