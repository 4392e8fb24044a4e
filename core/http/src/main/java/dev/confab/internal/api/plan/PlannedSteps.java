package dev.confab.internal.api.plan;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.PlanMessages.PlanBody;
import dev.confab.internal.api.message.PlanMessages.Rotation;
import dev.confab.internal.api.message.PlanMessages.StepsBody;
import dev.confab.internal.api.message.PlanMessages.StepsView;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.emergency.OpenSteps;
import dev.confab.internal.emergency.StepGuard;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.text.NameList;
import dev.confab.model.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs the {@link StepGuard} on each file of a plan, and collects the results. Keys are named as {@code namespace:key}. Used for one plan. */
final class PlannedSteps {

    final List<String> leftRolledBack = new ArrayList<>();
    final List<String> leftOff = new ArrayList<>();
    final List<String> ended = new ArrayList<>();
    final Set<String> warnings = new LinkedHashSet<>();
    final List<String> refusals = new ArrayList<>();
    final List<Rotation> rotations;

    private final Map<String, OpenSteps> open;
    private final Map<String, Set<String>> held = new HashMap<>();
    private final boolean isForced;

    PlannedSteps(PlanBody files, ClusterReader cluster) {
        Optional<String> pruned =
                Optional.of(files.in().orElse(Grant.EVERYTHING)).filter(any -> files.prune());
        StepsView found =
                cluster.openSteps(new StepsBody(List.copyOf(files.values().keySet()), pruned));
        this.open = found.namespaces();
        this.rotations = found.rotations();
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
        held.put(namespace, guarded.left());
        guarded.warnings().stream().map(Finding::message).forEach(warnings::add);
        guarded.refusals().stream().map(Finding::message).forEach(refusals::add);
        return guarded;
    }

    /** Takes the rules that cover a held key out of those changes: they were written for the value that stays away. */
    void holdRules(String namespace, Map<String, String> present, Map<String, @Nullable String> changes) {
        Set<String> keys = held.getOrDefault(namespace, Set.of());
        if (keys.isEmpty()) {
            return;
        }
        Set<String> targets = new TreeSet<>();
        SortedMap<String, String> before = new TreeMap<>(present);
        SortedMap<String, String> after = new TreeMap<>(present);
        changes.forEach((target, text) -> after.compute(target, (same, old) -> text));
        for (SortedMap<String, String> rules : List.of(before, after)) {
            Schema schema = Schema.read(rules);
            keys.stream()
                    .flatMap(schema::targetsFor)
                    .filter(changes::containsKey)
                    .forEach(targets::add);
        }
        if (changes.keySet().removeAll(targets)) {
            warnings.add("these rules of " + namespace
                    + " are left alone, since they cover a key that an emergency step holds: " + NameList.of(targets)
                    + "; correct that key in the file");
        }
    }

    private static void addNames(String namespace, Collection<String> keys, List<String> names) {
        keys.forEach(key -> names.add(namespace + ":" + key));
    }
}
