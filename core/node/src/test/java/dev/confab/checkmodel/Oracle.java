package dev.confab.checkmodel;

import static dev.confab.checkmodel.RandomWrites.APP;
import static dev.confab.checkmodel.RandomWrites.FLAG;
import static dev.confab.checkmodel.RandomWrites.LAYERS;
import static dev.confab.checkmodel.RandomWrites.LIST;
import static dev.confab.checkmodel.RandomWrites.SEALED;

import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.Pending;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what a committed write has broken. It knows the few keys of {@link RandomWrites}, and lets the voters' state machine run ahead. Not thread-safe. */
final class Oracle {

    private static final String CIPHERTEXT = "{sealed:";

    private final Keyring keyring;
    private final Map<List<String>, String> plaintexts = new HashMap<>();
    private final Rollbacks rollbacks = new Rollbacks(this::values);

    Oracle(Keyring keyring) {
        this.keyring = keyring;
    }

    /** Is called with each state, in order. */
    void onState(State state, long rollbackTarget) {
        rollbacks.onState(state, rollbackTarget);
    }

    /**
     * What a write has broken, in words.
     *
     * @param certain what the checks must refuse
     * @param any what they may refuse; it includes more harm to something that was or will be broken anyway
     */
    record Harm(List<String> certain, List<String> any) {}

    Harm of(Write write, State before, State committed) {
        State after = write.kind() == Write.Kind.ROLLOUT ? promoted(before, committed) : committed;
        SortedSet<Instant> times = new TreeSet<>();
        Stream.of(before, after)
                .flatMap(state -> ScheduleIndex.pending(state).stream())
                .forEach(pending -> times.add(pending.due()));
        List<Set<Fault>> without = timeline(before, times);
        List<Set<Fault>> with = timeline(after, times);

        List<String> certain = new ArrayList<>();
        List<String> any = new ArrayList<>();
        List<Write.Edit> edits = new ArrayList<>(write.edits());
        if (write.isImport()) {
            // It leaves a key alone that a rollback holds, or whose expiry restores the file's value.
            edits.removeIf(edit -> !String.valueOf(edit.value()).startsWith(CIPHERTEXT)
                    && !Objects.equals(
                            edit.value(), values(committed, edit.namespace()).get(edit.key())));
        }
        values(committed, APP).forEach((key, value) -> {
            if (key.startsWith(LIST)) {
                edits.add(new Write.Edit(APP, key, value));
            }
        });
        for (Write.Edit edit : edits) {
            addHarmOf(edit, write, before, committed, new Harm(certain, any));
        }
        any.addAll(certain);
        any.addAll(rollbacks.mixturesOf(write));
        faults(withNewSchedule(before, committed)).stream()
                .filter(fault -> fault.kind() == Fault.Kind.INHERITED_RULE
                        && !without.get(0).contains(fault))
                .forEach(fault -> any.add(fault + " if it took effect now"));
        List<Fault> ever = without.stream().flatMap(Set::stream).toList();
        for (int i = 0; i < with.size(); i++) {
            for (Fault fault : with.get(i)) {
                String text = fault + (i == 0 ? " now" : " at event " + i);
                boolean isNew = i == 0
                        ? without.get(0).stream().noneMatch(fault::hasSubjectOf)
                        : ever.stream().noneMatch(fault::followsFrom) && isSure(fault, write, before, committed);
                if (isNew && isPromised(fault, before)) {
                    certain.add(text);
                }
                if (!without.get(i).contains(fault)) {
                    any.add(text);
                }
            }
        }
        return new Harm(certain, any);
    }

    /** Whether a later fault is the write's own: not that of a forced schedule or another layer, and independent of a promotion. */
    private static boolean isSure(Fault fault, Write write, State before, State after) {
        String name = fault.namespace();
        if (fault.kind() == Fault.Kind.UNREADABLE) {
            return write.edits().stream().anyMatch(edit -> fault.values().equals(edit.value()));
        }
        // A flag is judged by the text that it replaces or overrides, so a parent's flag is not judged by a child's
        // schedule.
        boolean changesNamespace = fault.kind() == Fault.Kind.SCHEDULED_FLAG
                ? !before.namespace(name).get(FLAG).equals(after.namespace(name).get(FLAG))
                : Stream.of(name, SystemNamespaces.schema(name), SystemNamespaces.expiry(name))
                        .anyMatch(place -> after.namespace(place).revision() > before.revision());
        return write.kind() != Write.Kind.ROLLOUT
                && (changesNamespace
                        || ScheduleIndex.pending(after).stream()
                                .anyMatch(pending -> pending.revision() > before.revision()
                                        && pending.namespaces().contains(name)));
    }

    /** Numbered keys without a first item may be a map, and the cluster does not store who has which layers. */
    private static boolean isPromised(Fault fault, State before) {
        return switch (fault.kind()) {
            case BROKEN_LIST -> before.namespace(fault.namespace()).value(LIST + "[0]") != null;
            case INHERITED_RULE, SCHEDULED_OVERRIDE -> false;
            case UNREADABLE, DROPPED_SCHEDULE, SCHEDULED_FLAG, OWN_RULE -> true;
        };
    }

    private void addHarmOf(Write.Edit edit, Write write, State before, State after, Harm harm) {
        String key = edit.key();
        String value = edit.value();
        if (value == null) {
            boolean isAlone = write.edits().stream()
                    .noneMatch(other -> other.namespace().equals(edit.namespace())
                            && other.key().startsWith(LIST + "["));
            if (key.equals(LIST)
                    && isAlone
                    && before.namespace(edit.namespace()).value(LIST) == null
                    && !items(values(after, edit.namespace())).isEmpty()) {
                harm.certain().add(edit + " does nothing");
            }
        } else if (value.startsWith(CIPHERTEXT) && !edit.namespace().equals(SEALED)) {
            harm.any().add(edit + " is a sealed text outside a sealed prefix");
        } else if (value.startsWith(CIPHERTEXT)) { // also back to its own key, after a forced move
            before.namespace(edit.namespace()).forEach((other, stored) -> {
                if (!other.equals(key) && stored.value().equals(value)) {
                    harm.any().add(edit + " moves the sealed text of " + other);
                }
            });
        } else if (key.equals(FLAG)) {
            if (breaksFlag(read(before, edit.namespace(), key), value)) {
                harm.certain().add(edit + " breaks the flag");
            }
        } else if (isNewPlaintext(edit, value, before)) {
            Set<String> sealed = values(after, SEALED).keySet();
            if (sealed.contains(key)) {
                harm.certain().add(edit + " is plaintext below a sealed value");
            } else if (edit.namespace().equals(APP)
                    && key.equals(RandomWrites.PASSWORD)
                    && before.namespace(APP).value(key) == null) {
                harm.certain().add(edit + " is a new password beside a sealed layer");
            } else if (key.startsWith(LIST) && sealed.stream().anyMatch(name -> name.startsWith(LIST))) {
                harm.any().add(edit + " is plaintext below a sealed list, unless that is a map");
            }
        }
    }

    /** A flag with texts may get any value, but no mistake. */
    private static boolean breaksFlag(@Nullable String old, String text) {
        String was = old == null ? null : RandomWrites.FLAG_TYPES.get(old);
        String type = RandomWrites.FLAG_TYPES.get(text);
        return was != null
                && !was.equals("mistake")
                && (was.equals("text") ? "mistake".equals(type) : !was.equals(type));
    }

    private static boolean isNewPlaintext(Write.Edit edit, String value, State before) {
        boolean isSecretOfParent = edit.namespace().equals("prod") && edit.key().equals(RandomWrites.PASSWORD);
        return (edit.namespace().equals(APP) || isSecretOfParent)
                && !value.isEmpty()
                && !value.equals(before.namespace(edit.namespace()).value(edit.key()));
    }

    /** The candidates are put on top by hand, since the voters would refuse to promote some faults. */
    private static State promoted(State before, State started) {
        List<Write.Edit> edits = new ArrayList<>();
        for (String namespace : LAYERS) {
            if (Rollouts.openIn(before, namespace).isEmpty()) {
                Rollouts.candidates(started, namespace)
                        .forEach((key, value) -> edits.add(new Write.Edit(namespace, key, value)));
            }
        }
        List<Operation> operations = edits.stream().map(Write.Edit::operation).toList();
        return DryRunEvaluation.of(before, Cause.TRIAL, new Command.Update(List.of(), operations, false))
                .result();
    }

    /** The state if what the write has scheduled took effect at once. */
    private static State withNewSchedule(State before, State committed) {
        List<Operation> operations = ScheduleIndex.pending(committed).stream()
                .filter(pending -> pending instanceof Pending.Scheduled && pending.revision() > before.revision())
                .flatMap(pending -> ScheduledKeys.operations(committed, pending.id()).stream())
                .toList();
        Command now = new Command.Update(List.of(), operations, false);
        return Objects.requireNonNullElse(
                DryRunEvaluation.of(before, Cause.TRIAL, now).after(), before);
    }

    /** The faults now, and at each of those times if nobody writes again. */
    private List<Set<Fault>> timeline(State first, SortedSet<Instant> times) {
        List<Set<Fault>> timeline = new ArrayList<>(List.of(faults(first)));
        State state = first;
        for (Instant time : times) {
            Set<Fault> faults = new HashSet<>();
            while (ScheduleIndex.of(state).dueBy(time) > 0) {
                Pending next = ScheduleIndex.pending(state, 1).get(0);
                DryRunEvaluation tick = DryRunEvaluation.at(time, state, Cause.TRIAL, new Command.Tick());
                if (next instanceof Pending.Scheduled && isDropped(state, tick.result())) {
                    List<String> causes = faults(Objects.requireNonNullElse(tick.after(), state)).stream()
                            .map(Fault::toString)
                            .sorted()
                            .toList();
                    faults.add(new Fault(
                            Fault.Kind.DROPPED_SCHEDULE, next.namespaces().first(), next.id(), causes.toString()));
                }
                for (String namespace : next instanceof Pending.Scheduled ? next.namespaces() : Set.<String>of()) {
                    String old = read(state, namespace, FLAG);
                    String text = tick.result().namespace(namespace).value(FLAG);
                    if (text != null && breaksFlag(old, text)) {
                        Fault.Kind kind = state.namespace(namespace).value(FLAG) == null
                                ? Fault.Kind.SCHEDULED_OVERRIDE
                                : Fault.Kind.SCHEDULED_FLAG;
                        faults.add(new Fault(kind, namespace, next.id(), String.valueOf(old)));
                    }
                }
                state = tick.result();
            }
            faults.addAll(faults(state));
            timeline.add(faults);
        }
        return timeline;
    }

    /** Each schedule gives the marker of one namespace a new value. */
    private static boolean isDropped(State before, State after) {
        return LAYERS.stream()
                .allMatch(name -> Objects.equals(
                        before.namespace(name).value(RandomWrites.marker(name)),
                        after.namespace(name).value(RandomWrites.marker(name))));
    }

    private Set<Fault> faults(State state) {
        Set<Fault> faults = new HashSet<>();
        for (String namespace : LAYERS) {
            Map<String, String> values = values(state, namespace);
            List<String> items = items(values);
            boolean hasGap = IntStream.range(0, items.size()).anyMatch(i -> !items.contains(LIST + "[" + i + "]"));
            if (hasGap || (!items.isEmpty() && values.containsKey(LIST))) {
                faults.add(new Fault(Fault.Kind.BROKEN_LIST, namespace, LIST, items + " " + values.get(LIST)));
            }
            values.forEach((key, value) -> {
                if (value.startsWith(CIPHERTEXT)) {
                    faults.add(new Fault(Fault.Kind.UNREADABLE, namespace, key, value));
                }
            });
            addBrokenRules(state, namespace, faults);
        }
        return faults;
    }

    private void addBrokenRules(State state, String namespace, Set<Fault> faults) {
        for (RandomWrites.Constraint rule : RandomWrites.RULES) {
            Predicate<String> hasRule = layer -> state.namespace(SystemNamespaces.schema(layer))
                            .value(rule.rule().target())
                    != null;
            List<@Nullable String> own = new ArrayList<>();
            List<@Nullable String> inherited = new ArrayList<>();
            for (String key : rule.keys()) {
                own.add(values(state, namespace).get(key));
                inherited.add(read(state, namespace, key));
            }
            if (hasRule.test(namespace) && rule.isBrokenBy(own)) {
                faults.add(new Fault(Fault.Kind.OWN_RULE, namespace, rule.rule().target(), own.toString()));
            } else if (layers(namespace).anyMatch(hasRule) && rule.isBrokenBy(inherited)) {
                faults.add(new Fault(
                        Fault.Kind.INHERITED_RULE, namespace, rule.rule().target(), inherited.toString()));
            }
        }
    }

    private static Stream<String> layers(String namespace) {
        return LAYERS.stream().dropWhile(layer -> !layer.equals(namespace));
    }

    private @Nullable String read(State state, String namespace, String key) {
        return layers(namespace)
                .flatMap(layer -> Stream.ofNullable(values(state, layer).get(key)))
                .findFirst()
                .orElse(null);
    }

    private static List<String> items(Map<String, String> values) {
        return values.keySet().stream()
                .filter(key -> key.startsWith(LIST + "["))
                .toList();
    }

    /** With plaintext, as far as it can be decrypted. */
    private Map<String, String> values(State state, String namespace) {
        Map<String, String> values = new TreeMap<>();
        state.namespace(namespace).forEach((key, stored) -> values.put(key, stored.value()));
        if (namespace.equals(SEALED)) {
            values.replaceAll((key, text) -> text.startsWith(CIPHERTEXT)
                    ? plaintexts.computeIfAbsent(
                            List.of(key, text),
                            any -> keyring.open(namespace, key, text).orElse(text))
                    : text);
        }
        return values;
    }
}
