package dev.confab.internal.checks;

import dev.confab.internal.state.Change;
import dev.confab.internal.state.FutureStates;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.ShellLine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the scheduled changes that will break a flag of one namespace because of a write, by another type or spelling. Used once. */
final class ScheduledFlags {

    private final Trial trial;
    private final String namespace;

    /** The uniform keys of the flags that are both written and scheduled. */
    private final Set<String> flags;

    private record Place(String schedule, String flag) {}

    ScheduledFlags(Trial trial, String namespace, List<String> writtenFlags) {
        this.trial = trial;
        this.namespace = namespace;
        // The write's own schedule was judged as of now, which is enough unless something is pending.
        boolean hasTemporary =
                trial.before().namespace(SystemNamespaces.expiry(namespace)).size() > 0;
        this.flags = ScheduledKeys.of(hasTemporary ? trial.after() : trial.before(), namespace, writtenFlags)
                .map(edit -> KeyGroups.uniform(edit.key()))
                .collect(Collectors.toSet());
    }

    List<Found> find() {
        if (flags.isEmpty()) {
            return List.of();
        }
        Map<Place, Found> faults = faultsAfter(trial.after());
        if (!faults.isEmpty()) {
            faults.keySet().removeAll(faultsAfter(trial.before()).keySet());
        }
        return List.copyOf(faults.values());
    }

    private Map<Place, Found> faultsAfter(State start) {
        Map<Place, Found> faults = new LinkedHashMap<>();
        State state = start;
        for (FutureStates.Step step : new FutureStates(start, List.of(namespace), trial.mayRead()).steps()) {
            for (String flag : scheduledIn(step)) {
                refusal(state, step.after(), flag)
                        .ifPresent(fault -> faults.put(new Place(step.id(), flag), at(step, fault)));
            }
            state = step.after();
        }
        return faults;
    }

    private List<String> scheduledIn(FutureStates.Step step) {
        return step.changes().stream()
                .filter(change -> step.event() == FutureStates.Event.SCHEDULE
                        && change.namespace().equals(namespace))
                .map(Change::key)
                .map(KeyGroups::uniform)
                .filter(flags::contains)
                .distinct()
                .toList();
    }

    private Optional<Found> refusal(State before, State after, String flag) {
        return stored(before, flag)
                .flatMap(old -> stored(after, flag).flatMap(now -> new FlagReplacement(old, now).fault()))
                .filter(fault -> fault.refusal() != null);
    }

    private Optional<FlagLayers.Stored> stored(State state, String flag) {
        return new FlagLayers(state, namespace, namespace::equals)
                .find(flag).stream().findFirst();
    }

    /** The write's own schedule is not named: after a dry run, another one gets its id. */
    private Found at(FutureStates.Step step, Found fault) {
        boolean isOwn = trial.before().namespace(SystemNamespaces.SCHEDULED).value(step.id()) == null;
        String text =
                "at " + step.due() + ", " + (isOwn ? "this scheduled change" : "the scheduled change " + step.id())
                        + " will break a flag: " + fault.refusal()
                        + (isOwn ? "" : "; to withdraw it, run " + ShellLine.of("confab pending cancel", step.id()));
        return Found.refused(fault.code(), text);
    }
}
