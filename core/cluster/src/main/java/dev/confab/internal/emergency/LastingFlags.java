package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.internal.checks.FlagWarnings;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.emergency.OpenSteps.Step;
import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The flags of a namespace that stay off for longer than the history reaches, until a file has them off. Used once. */
final class LastingFlags {

    /** By key, the flags whose switch to off has not been found. */
    private final SortedMap<String, Step> withoutCommit = new TreeMap<>();

    LastingFlags(State state, String namespace) {
        state.namespace(namespace).forEach((key, value) -> {
            Optional<String> rules = FlagWarnings.isFlag(key) ? OffFlags.keptRules(value.value()) : Optional.empty();
            if (rules.isPresent()
                    && OffFlags.isOff(value.value())
                    && !EndedSteps.has(state, namespace, EndedSteps.markOf(value.revision(), key))) {
                Taken taken = new Taken(key, Map.of(key, rules.get()), Optional.of(value.value()), Optional.empty());
                withoutCommit.put(key, new Step(true, value.revision(), Optional.empty(), List.of(taken)));
            }
        });
    }

    void read(PastCommit commit) {
        for (PastCommit.KeyStep change : commit.changes()) {
            if (withoutCommit.containsKey(change.key())
                    && change.oldValue().filter(OffFlags::isOff).isEmpty()) {
                withoutCommit.remove(change.key());
            }
        }
    }

    List<Step> steps() {
        return List.copyOf(withoutCommit.values());
    }
}
