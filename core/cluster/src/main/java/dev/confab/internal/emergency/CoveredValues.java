package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.history.PastCommit.KeyStep;
import dev.confab.internal.checks.FlagWarnings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds what a rollback took away beneath a temporary value or a {@code flag off}. People mitigate first and roll back later, and the file has
 * the value from before both. Used once.
 */
final class CoveredValues {

    /** By key, the rollbacks whose previous write of it is still to come. */
    private final Map<String, Set<Long>> waiting = new HashMap<>();

    private final Map<Long, Map<String, Optional<String>>> byRollback = new HashMap<>();

    /** Takes the commits newest first. */
    void read(PastCommit commit) {
        Set<String> covers = new HashSet<>();
        FlagSteps.switchedOffBy(commit).ifPresent(covers::add);
        commit.expiries().stream()
                .filter(expiry -> expiry.after().isPresent())
                .forEach(expiry -> covers.add(expiry.key()));
        for (KeyStep change : commit.changes()) {
            if (covers.contains(change.key())) {
                waiting.getOrDefault(change.key(), Set.of())
                        .forEach(rollback -> byRollback
                                .computeIfAbsent(rollback, any -> new HashMap<>())
                                .put(change.key(), change.oldValue()));
            } else {
                waiting.remove(change.key());
            }
        }
        if (commit.rollbackTo().isPresent()) {
            commit.changes().stream()
                    .map(KeyStep::key)
                    .filter(FlagWarnings::isFlag)
                    .forEach(key -> await(key, commit));
            commit.expiries().forEach(expiry -> await(expiry.key(), commit));
        }
    }

    private void await(String key, PastCommit rollback) {
        waiting.computeIfAbsent(key, any -> new HashSet<>()).add(rollback.revision());
    }

    /** By key; empty where there was none beneath. */
    Map<String, Optional<String>> takenBy(long rollback) {
        return byRollback.getOrDefault(rollback, Map.of());
    }
}
