package dev.confab.internal.backup;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The writers that wait to hear whether their revision is in a backup. Confined to the node loop. */
final class Confirmations {

    /** Counted from the oldest revision that lacks a backup, so that a slow store delays one answer and not each. */
    static final Duration WAIT_MAX = Duration.ofSeconds(2);

    private final NavigableMap<Long, CompletableFuture<Boolean>> waiting = new TreeMap<>();
    private long timedOutRevision;
    private long untilNanos;

    CompletableFuture<Boolean> await(long revision, long nowNanos) {
        if (waiting.isEmpty() && timedOutRevision == 0) {
            untilNanos = nowNanos + WAIT_MAX.toNanos();
        }
        return waiting.computeIfAbsent(revision, any -> new CompletableFuture<>());
    }

    /** Answers those that are backed up, and all others if their time is over or no backup can be expected. */
    void update(long backedUp, boolean cannotBackUp, long nowNanos) {
        timedOutRevision = backedUp >= timedOutRevision ? 0 : timedOutRevision;
        while (!waiting.isEmpty() && waiting.firstKey() <= backedUp) {
            waiting.pollFirstEntry().getValue().complete(true);
            untilNanos = timedOutRevision == 0 ? nowNanos + WAIT_MAX.toNanos() : untilNanos;
        }
        if (!waiting.isEmpty() && (cannotBackUp || nowNanos - untilNanos >= 0)) {
            timedOutRevision = waiting.lastKey();
            waiting.values().forEach(answer -> answer.complete(false));
            waiting.clear();
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
