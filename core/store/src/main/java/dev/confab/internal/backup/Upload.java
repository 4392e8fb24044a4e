package dev.confab.internal.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CancellationException;

/**
 * The progress of one attempt to write a file, and the way to end it early. A cancelled upload stops at its next piece; one that has sent
 * everything may still arrive. Thread-safe, but only one thread may call {@link #isOnTimeAfter}.
 */
final class Upload {

    private volatile double sent;
    private volatile boolean isCancelled;
    private double seen;
    private long ageNanos;
    private long silentNanos;

    /** Notes the share of the file that the network has taken, from 0 to 1. Throws after {@link #cancel}. */
    void onSent(double share) {
        requireWanted();
        sent = share;
    }

    /** Returns a stream that writes to that one, and throws after {@link #cancel}. */
    OutputStream cancellable(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                requireWanted();
                target.write(bytes, offset, count);
            }
        };
    }

    void cancel() {
        isCancelled = true;
    }

    boolean isCancelled() {
        return isCancelled;
    }

    /**
     * Returns whether it is still worth waiting for, after another wait of {@code waitedNanos}. It is not if it has been silent for {@code
     * patienceNanos}, or has run that long at a pace that needs more than {@code leftNanos}.
     */
    boolean isOnTimeAfter(long waitedNanos, long patienceNanos, long leftNanos) {
        double share = sent;
        ageNanos += waitedNanos;
        silentNanos = share == seen ? silentNanos + waitedNanos : 0;
        seen = share;
        return ageNanos < patienceNanos || (silentNanos < patienceNanos && ageNanos * (1 - share) < leftNanos * share);
    }

    private void requireWanted() {
        if (isCancelled) {
            throw new CancellationException("a later backup has replaced this one");
        }
    }
}
