package dev.confab.internal.api.plan;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.PlanMessages.PlanBody;
import dev.confab.internal.api.message.PlanMessages.StepsBody;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.emergency.OpenSteps;
import dev.confab.internal.emergency.StepGuard;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.GuardedFile;
import dev.confab.model.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Runs the {@link StepGuard} on each file of a plan, and collects the results. Keys are named as {@code namespace:key}. Used for one plan. */
final class PlannedSteps {

    final List<String> leftRolledBack = new ArrayList<>();
    final List<String> leftOff = new ArrayList<>();
    final List<String> ended = new ArrayList<>();
    final Set<String> warnings = new LinkedHashSet<>();
    final List<String> refusals = new ArrayList<>();

    private final Map<String, OpenSteps> open;
    private final boolean isForced;

    PlannedSteps(PlanBody files, ClusterReader cluster) {
        Optional<String> pruned =
                Optional.of(files.in().orElse(Grant.EVERYTHING)).filter(any -> files.prune());
        this.open = cluster.openSteps(new StepsBody(List.copyOf(files.values().keySet()), pruned));
        this.isForced = files.force();
    }

    boolean hasAny(String namespace) {
        return !open.getOrDefault(namespace, OpenSteps.NONE).steps().isEmpty();
    }

    GuardedFile guard(
            String namespace, Map<String, String> present, Map<String, String> file, Predicate<String> isWritten) {
        OpenSteps steps = open.get(namespace);
        if (steps == null) {
            return GuardedFile.asItIs(file);
        }
        StepGuard.Write write = new StepGuard.Write(namespace, present, file, true, new Encryption(Keyring.EMPTY));
        StepGuard guard = new StepGuard(write, steps, isForced, isWritten);
        addNames(namespace, guard.leftRolledBack(), leftRolledBack);
        addNames(namespace, guard.leftOff(), leftOff);
        addNames(namespace, guard.endedKeys(), ended);
        GuardedFile guarded = guard.result();
        guarded.warnings().stream().map(Finding::message).forEach(warnings::add);
        guarded.refusals().stream().map(Finding::message).forEach(refusals::add);
        return guarded;
    }

    private static void addNames(String namespace, Collection<String> keys, List<String> names) {
        keys.forEach(key -> names.add(namespace + ":" + key));
    }
}
