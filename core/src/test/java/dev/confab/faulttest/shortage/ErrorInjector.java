package dev.confab.faulttest.shortage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Throws {@link OutOfMemoryError} at random allocations of the classes that {@link InjectingLoader} has rewritten. The seed chooses the
 * points, but not how threads interleave, so a failure may not repeat. Thread-safe; one can be armed at a time.
 */
public final class ErrorInjector {

    private static final int BURSTS_PER_THREAD_MAX = 3;
    private static final int ALLOCATIONS_MIN = 10;
    private static final int FRAMES_SHOWN = 6;

    /** Lines are logged too rarely to be hit by chance, so one in this many of their allocations fails. */
    private static final int LOGGING_ODDS = 8;

    private static volatile ErrorInjector armed;

    private final long seed;
    private final Predicate<String> isVictim;
    private final int burstMax;
    private final Map<String, Integer> expected;
    private final Map<String, Countdown> threads = new TreeMap<>();
    private final List<String> stacks = new ArrayList<>();

    /**
     * Creates the injector of one round.
     *
     * @param isVictim by the thread's name
     * @param burstMax up to so many allocations fail in a row
     * @param expected the {@link #allocations} of a round without errors, so that quiet threads are hit as often as busy ones
     */
    ErrorInjector(long seed, Predicate<String> isVictim, int burstMax, Map<String, Integer> expected) {
        this.seed = seed;
        this.isVictim = isVictim;
        this.burstMax = burstMax;
        this.expected = expected;
    }

    public static void onAllocation() {
        pass(false);
    }

    public static void onLogging() {
        pass(true);
    }

    private static void pass(boolean isLogging) {
        ErrorInjector injector = armed;
        if (injector != null && injector.fails(isLogging)) {
            throw new OutOfMemoryError("Java heap space (injected)");
        }
    }

    void during(Runnable work) {
        armed = this;
        try {
            work.run();
        } finally {
            armed = null;
        }
    }

    /** How many allocations it has seen, by the thread's name. */
    synchronized Map<String, Integer> allocations() {
        Map<String, Integer> counts = new TreeMap<>();
        threads.forEach((name, thread) -> counts.put(name, thread.allocations));
        return counts;
    }

    /** Where each burst began, oldest first. */
    synchronized List<String> stacks() {
        return List.copyOf(stacks);
    }

    private synchronized boolean fails(boolean isLogging) {
        return threads.computeIfAbsent(Thread.currentThread().getName(), Countdown::new)
                .fails(isLogging);
    }

    /** A class whose initializer fails is lost for good, which no node can repair. */
    private static boolean isInInitializer() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
    }

    private static String shortStack() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> !frame.getClassName().startsWith(ErrorInjector.class.getName()))
                        .filter(frame -> !frame.getClassName().matches("java\\..*|.*\\$Lambda.*"))
                        .limit(FRAMES_SHOWN)
                        .map(frame -> frame.getClassName().replaceAll(".*\\.", "") + "." + frame.getMethodName() + ":"
                                + frame.getLineNumber())
                        .collect(Collectors.joining(" < ")));
    }

    private final class Countdown {

        private final String thread;
        private final Random random;
        private int allocations;
        private int nextBurst;
        private int burstsLeft;
        private int errorsLeft;

        Countdown(String thread) {
            this.thread = thread;
            this.random =
                    new Random(seed ^ thread.replaceAll("@\\w+", "").hashCode()); // without the disk's random mark
            this.burstsLeft = isVictim.test(thread) ? BURSTS_PER_THREAD_MAX : 0;
            planBurst();
        }

        boolean fails(boolean isLogging) {
            allocations++;
            boolean isDue = allocations > nextBurst || (isLogging && random.nextInt(LOGGING_ODDS) == 0);
            boolean begins = errorsLeft == 0 && burstsLeft > 0 && isDue;
            if ((errorsLeft == 0 && !begins) || isInInitializer()) {
                return false;
            }
            if (begins) {
                burstsLeft--;
                errorsLeft = 1 + random.nextInt(burstMax);
                stacks.add(thread + " x" + errorsLeft + ": " + shortStack());
            }
            if (--errorsLeft == 0) {
                planBurst();
            }
            return true;
        }

        private void planBurst() {
            nextBurst = allocations + random.nextInt(Math.max(ALLOCATIONS_MIN, expected.getOrDefault(thread, 0)));
        }
    }
}
