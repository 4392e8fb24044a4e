package dev.confab.faulttest.shortage;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.access.Right;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** Writes plain, sealed and temporary values and grants through one node, and keeps the futures. It survives shortages. Thread-safe. */
final class Writer {

    static final String PLAIN = "plain";
    static final String SEALED = "sealed";
    static final String TEMPORARY = "temporary";
    static final String KEY = "value";
    static final String ID_PREFIX = "write-";

    private static final long PAUSE_NANOS = 40_000_000L;

    /** Without a limit, a slow machine would still work off the backlog long after the node has healed. */
    private static final int OPEN_MAX = 6;

    private static final Duration LIFETIME = Duration.ofMillis(100);

    /** A write whose unique id is both its value and its reason, so the history shows it even if it is sealed. */
    record Write(String id, CompletableFuture<Outcome.Committed> outcome) {}

    private final Confab confab;
    private final String node;
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final Thread thread = new Thread(this::run, "writer");
    private volatile CompletableFuture<Outcome> grant;
    private volatile RuntimeException failure;
    private boolean isRunning;
    private int steps;
    private int grants;

    Writer(Confab confab, String node) {
        this.confab = confab;
        this.node = node;
        thread.setDaemon(true);
        thread.start();
    }

    synchronized void resume() {
        steps = 0;
        isRunning = true;
    }

    synchronized void pause() {
        isRunning = false;
    }

    void close() {
        thread.interrupt();
    }

    /** Starts one write of each kind. A grant causes a backup at once, and other writes only after a minute. */
    synchronized CompletableFuture<Void> writeEachKind() {
        grant = confab.access().grant("user:" + node, PLAIN, grants++ % 2 == 0 ? Right.READ : Right.WRITE);
        return CompletableFuture.allOf(grant, put(TEMPORARY), put(SEALED), put(PLAIN));
    }

    CompletableFuture<Outcome.Committed> put(String namespace) {
        String id = ID_PREFIX + node + "-" + System.nanoTime();
        ConfigMap map = confab.map(namespace).because(id);
        var outcome = namespace.equals(TEMPORARY) ? map.put(node, id, LIFETIME) : map.put(KEY, id);
        writes.add(new Write(id, outcome));
        return outcome;
    }

    List<Write> writes() {
        return List.copyOf(writes);
    }

    void forget() {
        writes.clear();
        failure = null;
    }

    boolean haveAllEnded() {
        return (grant == null || grant.isDone())
                && writes.stream().allMatch(write -> write.outcome().isDone());
    }

    /** What a read or the start of a write has thrown, other than an {@code Error}. */
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    private void run() {
        while (!thread.isInterrupted()) {
            try {
                LockSupport.parkNanos(PAUSE_NANOS);
                step();
            } catch (RuntimeException e) {
                failure = e;
            } catch (Error e) {
                // the shortage has hit this thread, as it may any request of an application
            }
        }
    }

    /** The temporary value comes early, so that its expiry does not make up for a last change that a node has missed. */
    private synchronized void step() {
        if (isRunning) {
            var unusedValue = confab.map(PLAIN).get(KEY).orElseThrow();
            if (writes.stream().filter(write -> !write.outcome().isDone()).count() < OPEN_MAX) {
                var unused = ++steps == 3 ? writeEachKind() : put(steps % 2 == 0 ? PLAIN : SEALED);
            }
        }
    }
}
