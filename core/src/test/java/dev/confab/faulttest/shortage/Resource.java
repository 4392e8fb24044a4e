package dev.confab.faulttest.shortage;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** What an application can use up. */
enum Resource {
    HEAP {
        @Override
        Object take(boolean isScarce) {
            return new byte[isScarce ? 256 : 250 * 1024];
        }
    },
    DIRECT_MEMORY {
        @Override
        Object take(boolean isScarce) {
            return ByteBuffer.allocateDirect(isScarce ? 8 : 4096);
        }
    },
    /** The test lowers the limit, since it counts all threads of a user. So this only shows that no thread starts. */
    THREADS {
        @Override
        Object take(boolean isScarce) throws InterruptedException {
            Thread thread = new Thread(() -> {});
            thread.start();
            thread.join();
            return thread;
        }
    },
    DESCRIPTORS {
        @Override
        Object take(boolean isScarce) throws IOException {
            return new FileInputStream("/dev/null");
        }
    };

    private static final long TAKING_NANOS_MAX = 45_000_000_000L;
    private static final long RETRY_MILLIS = 10;

    /** A linked list, which never needs a large block of heap. */
    private record Taken(Object piece, Taken earlier) {}

    abstract Object take(boolean isScarce) throws IOException, InterruptedException;

    /** Takes all of it, and for that long whatever becomes free. Then releases it, and returns whether it ran out. */
    @SuppressWarnings("UnsafeFinalization") // an enum's finalizer does nothing
    boolean exhaust(long holdNanos) throws IOException, InterruptedException {
        Taken taken = null;
        boolean hasRunOut = false;
        boolean hasFailed = false;
        long end = System.nanoTime() + TAKING_NANOS_MAX;
        while (System.nanoTime() - end < 0) {
            try {
                if (hasFailed) {
                    hasFailed = false;
                    Thread.sleep(RETRY_MILLIS);
                }
                taken = new Taken(take(hasRunOut), taken);
            } catch (OutOfMemoryError | IOException e) {
                end = hasRunOut ? end : System.nanoTime() + holdNanos;
                hasRunOut = true;
                hasFailed = true;
            }
        }
        for (; this == DESCRIPTORS && taken != null; taken = taken.earlier()) {
            ((InputStream) taken.piece()).close();
        }
        return hasRunOut;
    }

    /** G1's overhead limit, which JDK 25 has, can still fail an allocation just after the heap was released. The test limits this wait. */
    static void awaitHeap() throws IOException, InterruptedException {
        while (true) {
            try {
                HEAP.take(false);
                return;
            } catch (OutOfMemoryError e) {
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }
}
