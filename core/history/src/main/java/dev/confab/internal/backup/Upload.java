package dev.confab.internal.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CancellationException;

/**
 * The progress of one attempt to write a file, and the way to end it early. A cancelled upload that has sent everything may still
 * arrive. Thread-safe.
 */
final class Upload {

    private volatile double sentShare;
    private volatile boolean isCancelled;
    private volatile Runnable abort = () -> {};

    /** Notes the share of the file that the network has taken, from 0 to 1. Throws after {@link #cancel}. */
    void onSent(double share) {
        requireWanted();
        sentShare = share;
    }

    double sentShare() {
        return sentShare;
    }

    boolean isSending() {
        return sentShare > 0 && sentShare < 1;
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

    /** Replaces the action that ends a blocked write. It must not block. */
    void whenCancelled(Runnable action) {
        abort = action;
    }

    void cancel() {
        isCancelled = true;
        abort.run();
    }

    boolean isCancelled() {
        return isCancelled;
    }

    void requireWanted() {
        if (isCancelled) {
            throw new CancellationException("the upload was cancelled");
        }
    }
}
