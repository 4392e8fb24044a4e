package dev.confab.internal.text;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What a process can run out of. The JVM distinguishes these only by the text of a failure. */
public enum Shortage {
    HEAP("heap", "raise -Xmx, or find what fills the heap"),
    DIRECT_MEMORY("direct memory", "raise -XX:MaxDirectMemorySize, or find what takes the buffers"),
    METASPACE("metaspace", "raise -XX:MaxMetaspaceSize, or find what loads the classes"),
    THREADS("threads", "raise the limit of processes (ulimit -u, pids.max), or find what starts the threads"),
    DESCRIPTORS("file descriptors", "raise the limit of open files (ulimit -n), or find what leaves them open");

    /** Causes may form a cycle. */
    public static final int CAUSES_MAX = 16;

    // Not constants: the first use of a literal allocates.
    private static final String[] OF_THREADS = {"native thread"};
    private static final String[] OF_DIRECT_MEMORY = {"irect buffer memory", "direct memory"};
    private static final String[] OF_METASPACE = {"Metaspace", "class space"};
    private static final String[] OF_DESCRIPTORS = {"Too many open files", "No file descriptors available"};

    private final String text;

    Shortage(String resource, String advice) {
        this.text = "the process ran out of " + resource + "; if that happens again, " + advice;
    }

    /** Returns the shortage behind a failure or one of its causes; null if there is none. Allocates nothing for an {@code Error}. */
    public static @Nullable Shortage of(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return ofMemory(cause);
            }
            if (cause instanceof IOException && mentions(cause, OF_DESCRIPTORS)) {
                return DESCRIPTORS;
            }
        }
        return null;
    }

    /** Returns the {@link #text} of the shortage behind a failure, or the other text if there is none. */
    public static String textOr(@Nullable Throwable failure, String other) {
        Shortage shortage = of(failure);
        return shortage == null ? other : shortage.text;
    }

    /** What ran out, and what to do. */
    public String text() {
        return text;
    }

    private static Shortage ofMemory(Throwable error) {
        if (mentions(error, OF_THREADS)) {
            return THREADS;
        }
        if (mentions(error, OF_DIRECT_MEMORY)) {
            return DIRECT_MEMORY;
        }
        return mentions(error, OF_METASPACE) ? METASPACE : HEAP;
    }

    private static boolean mentions(Throwable failure, String[] texts) {
        String message = failure.getMessage();
        for (String text : texts) {
            if (message != null && message.contains(text)) {
                return true;
            }
        }
        return false;
    }
}
