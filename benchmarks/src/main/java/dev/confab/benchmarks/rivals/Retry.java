package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.comparison.MemberProcess;
import java.io.IOException;
import java.time.Duration;

/** Waits for servers that are starting. */
final class Retry {

    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final int PAUSE_MILLIS = 200;

    private Retry() {}

    /** Repeats the request until it succeeds. Gives up if the server ends, or after two minutes. */
    static void untilServed(MemberProcess server, Backend.Request request) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                request.send();
                return;
            } catch (IOException | IllegalStateException e) {
                if (server.hasAnswer()) {
                    server.answer(); // A server's only answer is its end, so this throws.
                }
                if (System.nanoTime() - startNanos > START_MAX.toNanos()) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}
