package dev.confab.internal.concurrent;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Code of the application that does not return.
 *
 * @param subject what it is, as in "a listener"
 * @param sinceNanos when it was called, by the clock of its {@link CallbackThreads}
 */
record BlockedCallback(String subject, Thread thread, long sinceNanos) {

    private static final List<String> PLATFORM = List.of("java.", "javax.", "jdk.", "sun.", "com.sun.");
    private static final String OURS = "dev.confab.";

    /** What it is, for how long, the method of the application that was called last, and the thread. */
    String describe(long now) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(now - sinceNanos);
        return subject + ", for " + seconds + " s, in " + method() + ", thread " + thread.getName();
    }

    private String method() {
        List<StackTraceElement> frames = Arrays.stream(thread.getStackTrace())
                .filter(frame -> PLATFORM.stream().noneMatch(frame.getClassName()::startsWith))
                .toList();
        return frames.stream()
                .filter(frame -> !frame.getClassName().startsWith(OURS))
                .findFirst()
                .or(() -> frames.stream().findFirst())
                .map(StackTraceElement::toString)
                .orElse("code of the platform");
    }
}
