package dev.confab.internal.state.rollout;

import java.util.Map;

/** Which requests see the candidates of a rollout at one step, and whether one did on this node. Thread-safe. */
public final class RequestFilter {

    private final int step;
    private final long rolloutHash;
    private final long threshold;
    private final LabelHashes required;

    /** Fast path: the hash of the single required label; -1 if there are none or several. */
    private final long onlyLabel;

    private volatile boolean hasAdmitted;

    RequestFilter(RolloutRecord rollout) {
        this.step = rollout.progress().step();
        this.rolloutHash = AudienceHash.of(rollout.id());
        this.threshold = rollout.progress().admission().threshold();
        LabelHashes all = LabelHashes.NONE;
        for (Map.Entry<String, String> each : rollout.plan().audience().labels().entrySet()) {
            all = all.with(each.getKey(), each.getValue());
        }
        this.required = all;
        this.onlyLabel = rollout.plan().audience().labels().size() == 1 ? all.last() : -1;
    }

    /** Whether the subject with these {@linkplain AudienceHash hashes} sees the candidates. */
    public boolean admits(long idHash, LabelHashes labels) {
        if (required != LabelHashes.NONE && labels.last() != onlyLabel && !labels.containsAll(required)) {
            return false;
        }
        long position = AudienceHash.position(rolloutHash, idHash);
        if (!hasAdmitted && position < threshold) {
            hasAdmitted = true;
        }
        return position < threshold;
    }

    int step() {
        return step;
    }

    boolean hasAdmitted() {
        return hasAdmitted;
    }
}
