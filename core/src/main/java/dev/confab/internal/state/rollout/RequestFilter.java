package dev.confab.internal.state.rollout;

/** Which requests see the candidates of a rollout at one step, and whether one did on this node. Thread-safe. */
public final class RequestFilter {

    private final int step;
    private final long rolloutHash;
    private final long threshold;
    private final long[] labelHashes;
    private volatile boolean hasAdmitted;

    RequestFilter(RolloutRecord rollout) {
        this.step = rollout.progress().step();
        this.rolloutHash = AudienceHash.of(rollout.id());
        this.threshold = rollout.progress().admission().threshold();
        this.labelHashes = rollout.plan().audience().labels().entrySet().stream()
                .mapToLong(label -> AudienceHash.ofLabel(label.getKey(), label.getValue()))
                .toArray();
    }

    /**
     * Returns 1 if the subject with these {@linkplain AudienceHash hashes} sees the candidates, else 0. It is a number to index with: no
     * processor can predict a branch on a hash.
     */
    public int admit(long idHash, long[] subjectLabels) {
        for (long required : labelHashes) {
            if (!contains(subjectLabels, required)) {
                return 0;
            }
        }
        int admitted = (int) ((AudienceHash.position(rolloutHash, idHash) - threshold) >>> (Long.SIZE - 1));
        if (!hasAdmitted && admitted == 1) {
            hasAdmitted = true;
        }
        return admitted;
    }

    private static boolean contains(long[] hashes, long wanted) {
        for (long hash : hashes) {
            if (hash == wanted) {
                return true;
            }
        }
        return false;
    }

    int step() {
        return step;
    }

    boolean hasAdmitted() {
        return hasAdmitted;
    }
}
