package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.flags.FlagType;
import dev.confab.internal.flags.Placeholder;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.FlagIndex;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.ImportMode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the flags that a write breaks or switches on again, by comparing what applications read before and after it. Namespaces that the
 * writer may not read are not examined. {@link FlagWarnings} has the warnings that need only the written text. Used once.
 */
final class BrokenFlags {

    /** After so many keys and characters, no more flags are checked. */
    private static final long WORK_MAX = 8 << 20;

    private final Trial trial;
    private final Predicate<String> mayRead;

    /** The uniform keys of the flags to check, by the namespace of their readers. */
    private final SortedMap<String, Set<String>> affected = new TreeMap<>();

    BrokenFlags(Trial trial) {
        this.trial = trial;
        this.mayRead = trial.mayRead();
    }

    List<Found> find() {
        trial.written().forEach((namespace, values) -> values.keySet().forEach(key -> addAffected(namespace, key)));
        Edits.assignments(trial.command()).stream()
                .filter(each -> each.mode() == ImportMode.REPLACE && !SystemNamespaces.isReserved(each.namespace()))
                .forEach(each -> trial.before()
                        .namespace(each.namespace())
                        .forEach((key, old) -> addAffected(each.namespace(), key)));
        List<Found> found = affected.isEmpty() ? List.of() : check(trial.edited());
        return found.stream().anyMatch(one -> one.refusal() != null)
                ? found
                : Stream.concat(found.stream(), affected.keySet().stream().flatMap(this::ofSchedules))
                        .toList();
    }

    private Stream<Found> ofSchedules(String namespace) {
        List<String> flags = trial.written().getOrDefault(namespace, Map.of()).keySet().stream()
                .filter(FlagWarnings::isFlag)
                .toList();
        return new ScheduledFlags(trial, namespace, flags).find().stream();
    }

    private void addAffected(String namespace, String key) {
        if (FlagWarnings.isFlag(key)) {
            add(namespace, key);
        }
        for (FlagIndex.FlagKey flag : FlagIndex.flagsNaming(trial.after(), key)) {
            if (LayerList.usual(flag.namespace()).contains(namespace)) {
                add(flag.namespace(), flag.key());
            } else if (LayerList.usual(namespace).contains(flag.namespace())) {
                add(namespace, flag.key());
            }
        }
    }

    private void add(String reader, String flag) {
        if (mayRead.test(reader)) {
            affected.computeIfAbsent(reader, any -> new TreeSet<>()).add(KeyGroups.uniform(flag));
        }
    }

    private List<Found> check(State edited) {
        Set<Found> warnings = new LinkedHashSet<>();
        long work = 0;
        for (Map.Entry<String, Set<String>> reader : affected.entrySet()) {
            FlagLayers before = new FlagLayers(trial.before(), reader.getKey(), mayRead);
            FlagLayers after = new FlagLayers(edited, reader.getKey(), mayRead);
            for (String flag : reader.getValue()) {
                if (work + before.work() + after.work() > WORK_MAX) {
                    warnings.add(Found.warning(
                            Code.NOT_CHECKED,
                            "this write affects too many flags to check them all; see confab flag NAMESPACE"));
                    return List.copyOf(warnings);
                }
                List<FlagLayers.Stored> earlier = before.find(flag);
                List<FlagLayers.Stored> now = after.find(flag);
                switchedOn(earlier, now).ifPresent(text -> warnings.add(Found.warning(Code.FLAG_SWITCHED_ON, text)));
                now.stream().limit(1).forEach(rules -> warnings.addAll(newFaults(rules, earlier, before, after)));
            }
            work += before.work() + after.work();
        }
        return List.copyOf(warnings);
    }

    /** Only the prefix or the mark shows that somebody switched a flag off: a plain false may be how it began. */
    private Optional<String> switchedOn(List<FlagLayers.Stored> earlier, List<FlagLayers.Stored> now) {
        String text = now.isEmpty() ? null : now.get(0).text();
        return earlier.stream()
                .findFirst()
                .filter(old -> !now.contains(old)
                        && (OffFlags.keptRules(old.text()).isPresent()
                                || EndedSteps.isMarkedOff(trial.before(), old.namespace(), old.key())))
                .filter(old -> OffFlags.switchesOn(old.key(), old.text(), text))
                .map(old -> OffFlags.switchedOnWarning(old.namespace(), old.key()));
    }

    private List<Found> newFaults(
            FlagLayers.Stored rules, List<FlagLayers.Stored> earlier, FlagLayers before, FlagLayers after) {
        Predicate<Placeholder> isInAddedLayer =
                list -> !earlier.isEmpty() && before.takesFromAnAddedLayer(earlier.get(0), list);
        List<Found> faults = new ArrayList<>(faults(rules, earlier, after, isInAddedLayer));
        if (!faults.isEmpty() && earlier.indexOf(rules) == 0) {
            faults.removeAll(faults(rules, earlier, before, isInAddedLayer));
        }
        return faults;
    }

    private List<Found> faults(
            FlagLayers.Stored rules,
            List<FlagLayers.Stored> earlier,
            FlagLayers layers,
            Predicate<Placeholder> isInAddedLayer) {
        List<Found> faults = new ArrayList<>();
        if (rules.type() != null) {
            layers.listWarnings(rules, FlagText.parse(rules.text()), isInAddedLayer)
                    .forEach(text -> faults.add(Found.warning(Code.FLAG_LIST, text)));
        }
        earlier.stream()
                .findFirst()
                .flatMap(old -> new FlagReplacement(old, rules).fault())
                .map(fault -> isWritten(rules) ? fault : Found.warning(fault.code(), fault.warning()))
                .or(() -> suspicion(rules, earlier))
                .ifPresent(faults::add);
        return faults;
    }

    /** A text that a removal uncovers was wrong before, and the removal may be the way back from {@code flag off}. */
    private boolean isWritten(FlagLayers.Stored rules) {
        Map<String, @Nullable String> written = trial.written().getOrDefault(rules.namespace(), Map.of());
        return rules.spellings().stream().anyMatch(key -> written.get(key) != null);
    }

    /** For a text that replaces no working flag. The earlier texts of all layers suggest what it is meant to be. */
    private static Optional<Found> suspicion(FlagLayers.Stored rules, List<FlagLayers.Stored> earlier) {
        if (rules.isAmbiguous()) {
            return Optional.of(Found.warning(Code.FLAG_RULES, rules.ambiguity()));
        } else if (rules.isSealed()) {
            return Optional.empty();
        }
        FlagType type = rules.type();
        boolean isBoolean = Stream.concat(Stream.of(rules), earlier.stream()).anyMatch(FlagLayers.Stored::looksBoolean);
        if (type == null) {
            return isBoolean || earlier.stream().anyMatch(FlagLayers.Stored::looksLikeRules)
                    ? rules.mistake().map(text -> Found.warning(Code.FLAG_RULES, text))
                    : Optional.empty();
        }
        return isBoolean && type != FlagType.BOOLEAN
                ? Optional.of(Found.warning(Code.FLAG_TYPE, rules.otherType(FlagType.BOOLEAN)))
                : Optional.empty();
    }
}
