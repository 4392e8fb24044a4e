package dev.confab.guarantees;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** The cells of the table that have failed, each with its first failure. Thread-safe. */
final class Failures {

    private final String run;
    private final Map<String, String> byCell = new ConcurrentSkipListMap<>();
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    /** @param run names the seed and the node under test */
    Failures(String run) {
        this.run = run;
    }

    void add(String cell, String what) {
        byCell.putIfAbsent(cell, what);
    }

    /** Runs a step that must not throw, such as a wait that must end. If it does, the run ends. */
    void require(String cell, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | AssertionError e) {
            if (!hasEnded.getAndSet(true)) { // steps are nested, and the innermost has the best name
                add(cell, e.toString());
            }
            throw new AssertionError(report(), e);
        }
    }

    void assertNone() {
        if (!byCell.isEmpty()) {
            throw new AssertionError(report());
        }
    }

    private String report() {
        return byCell.entrySet().stream()
                .map(cell -> run + " | " + cell.getKey() + ": " + cell.getValue())
                .collect(Collectors.joining("\n", "broken promises: " + byCell.size() + "\n", ""));
    }
}
