package dev.confab.internal.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The running attempts to write one file: decides when another should begin, and which must give way. They share one link, so of those
 * that send, only the one that will end first goes on. A silent attempt takes nothing from the link and may still arrive, so it stays.
 * Confined to one thread, which steps it with {@link #onWaited}.
 */
final class UploadRace {

    static final int ATTEMPTS_MAX = 16;

    private final List<Attempt> attempts = new ArrayList<>();

    /** Adds an attempt. Another is needed once this one has been silent, or too slow to end in time, for that long. */
    Upload begin(long patienceNanos) {
        Attempt attempt = new Attempt(patienceNanos);
        attempts.add(attempt);
        return attempt.upload;
    }

    void onFailed(Upload upload) {
        attempts.removeIf(attempt -> attempt.upload.equals(upload));
    }

    /** Notes the progress during a wait of that length, and cancels the attempts that take the link from a better one. */
    void onWaited(long waitedNanos, long leftNanos) {
        attempts.forEach(attempt -> attempt.update(waitedNanos, leftNanos));
        List<Attempt> sending = attempts.stream()
                .filter(attempt -> attempt.isSending)
                .sorted(Comparator.comparingDouble(attempt -> attempt.neededNanos))
                .toList();
        if (sending.size() > 1) {
            sending.get(0).lateNanos = 0; // its pace was that of a shared link
            sending.subList(1, sending.size()).forEach(slower -> slower.upload.cancel());
        }
    }

    boolean needsAttempt() {
        return attempts.size() < ATTEMPTS_MAX && attempts.stream().allMatch(Attempt::isGivenUp);
    }

    boolean isEmpty() {
        return attempts.isEmpty();
    }

    void cancelAll() {
        attempts.forEach(attempt -> attempt.upload.cancel());
    }

    private static final class Attempt {

        private final Upload upload = new Upload();
        private final long patienceNanos;
        private double share;
        private double neededNanos; // at the pace of the last wait
        private long lateNanos;
        private boolean isSending;

        Attempt(long patienceNanos) {
            this.patienceNanos = patienceNanos;
        }

        void update(long waitedNanos, long leftNanos) {
            double before = share;
            share = upload.sentShare();
            neededNanos = share > before ? waitedNanos * (1 - share) / (share - before) : Double.POSITIVE_INFINITY;
            lateNanos = neededNanos <= leftNanos ? 0 : lateNanos + waitedNanos;
            // The first bytes only fill the socket's buffer, and say nothing about the pace.
            isSending = before > 0 && share > before && !upload.isCancelled();
        }

        boolean isGivenUp() {
            return lateNanos >= patienceNanos || upload.isCancelled();
        }
    }
}
