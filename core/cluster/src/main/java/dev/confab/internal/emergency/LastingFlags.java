package dev.confab.internal.emergency;

import dev.confab.history.PastCommit;
import dev.confab.internal.checks.FlagWarnings;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.emergency.OpenSteps.Step;
import dev.confab.internal.emergency.OpenSteps.Taken;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The flags of a namespace that stay off for longer than the history reaches, until a file has them off. Used once. */
final class LastingFlags {

    /** By uniform key, the flags with kept rules whose switch to off has not been found. */
    private final Map<String, Step> withRules = new TreeMap<>();

    /** By revision and key, the flags with a mark whose {@code flag off} has not been found. */
    private final Map<String, Step> withMark = new TreeMap<>();

    LastingFlags(State state, String namespace) {
        state.namespace(namespace).forEach((key, value) -> {
            if (!FlagWarnings.isFlag(key)
                    || !FlagSteps.mayBeOff(value.value())
                    || EndedSteps.has(state, namespace, EndedSteps.markOf(value.revision(), key))) {
                return;
            }
            Map<String, String> rules = OffFlags.keptRules(value.value())
                    .map(text -> Map.of(key, text))
                    .orElse(Map.of());
            Taken taken = new Taken(key, rules, Optional.of(value.value()), Optional.empty(), Optional.empty());
            Step step = new Step(true, value.revision(), Optional.empty(), List.of(taken), List.of());
            if (EndedSteps.isMarkedOff(state, namespace, key)) {
                withMark.put(EndedSteps.markOf(value.revision(), key), step);
            } else if (!rules.isEmpty()) {
                withRules.put(KeyGroups.uniform(key), step);
            }
        });
    }

    void read(PastCommit commit) {
        FlagSteps.switchedOffBy(commit).ifPresent(key -> withMark.remove(EndedSteps.markOf(commit.revision(), key)));
        Map<String, Boolean> wasOff = new TreeMap<>(); // in any spelling
        for (PastCommit.KeyStep change : commit.changes()) {
            String flag = FlagWarnings.isFlag(change.key()) ? KeyGroups.uniform(change.key()) : "";
            if (withRules.containsKey(flag)) {
                wasOff.merge(flag, change.oldValue().filter(OffFlags::isOff).isPresent(), Boolean::logicalOr);
            }
        }
        wasOff.values().removeIf(Boolean::booleanValue);
        wasOff.keySet().forEach(withRules::remove);
    }

    List<Step> steps() {
        return Stream.concat(withMark.values().stream(), withRules.values().stream())
                .toList();
    }
}
