package dev.confab.released;

import dev.confab.internal.history.RollbackNote;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.ImportMode;
import dev.confab.schema.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Random commands on lists and their items, for {@link ReleasedDecisions}. There are few lists, so that temporary values, schedules, rollouts
 * and rollbacks often meet in one, and leave gaps. Not thread-safe.
 */
final class RandomListCommands {

    private static final int ITEMS_MAX = 5;
    private static final int PAST_STATES = 30;
    private static final List<String> NAMESPACES = List.of("lists/a", "lists/a", "lists/b");
    private static final List<String> VALUES = List.of("a", "b", "c", "80", "x,y");

    /** The keys of a list, with {@code #} for the index. */
    private static final List<List<String>> LISTS = List.of(
            List.of("hosts[#]"),
            List.of("hosts[#]"),
            List.of("hosts[#]"),
            List.of("routes[#].host", "routes[#].port"),
            List.of("routes[0].paths[#]"));

    /** Names of lists, other spellings of their items, and keys that only look like items. */
    private static final List<String> OTHER_KEYS =
            List.of("hosts", "routes", "hosts.1", "Hosts[0]", "errors[404]", "grid[0][1]", "timeout");

    private final RandomChoices random;
    private final Supplier<State> state;
    private final RandomCommands general;
    private final List<State> past = new ArrayList<>();

    RandomListCommands(RandomChoices random, Supplier<State> state, RandomCommands general) {
        this.random = random;
        this.state = state;
        this.general = general;
    }

    Command next(Instant now) {
        past.add(state.get());
        String namespace = random.oneOf(NAMESPACES);
        return switch (random.nextInt(22)) {
            case 0, 1, 2 -> new Command.Update(List.of(), operations(namespace, null), random.nextBoolean());
            case 3, 4 -> new Command.Update(List.of(), operations(namespace, lifetime()), false);
            case 5, 6 -> schedule(namespace, now.plusSeconds(random.nextInt(200)));
            case 7, 8, 9, 10, 11 -> rollOut(namespace, now);
            case 12 -> assign(namespace);
            case 13 -> rollback(namespace);
            case 14 -> cancel(random.nextBoolean() ? SystemNamespaces.expiry(namespace) : SystemNamespaces.SCHEDULED);
            case 15 -> importInOrder(namespace);
            case 16 -> changeListRule(namespace);
            default -> new Command.Tick();
        };
    }

    /** Writes the reserved namespace {@code .confab/order/...}, which rules 5 do not know. */
    Command orderChange(Instant now) {
        String namespace = random.oneOf(List.of("x", "lists/a"));
        String order = SystemNamespaces.PREFIX + "order/" + namespace;
        List<Operation> operations = List.of(
                random.nextBoolean() ? new Operation.Put(order, "0", "b\na") : new Operation.Remove(order, "0"));
        List<Assignment> assignments = List.of(
                new Assignment(namespace, ImportMode.MERGE, new TreeMap<>(Map.of("a", "1", "b", "2"))),
                new Assignment(order, random.oneOf(List.of(ImportMode.values())), new TreeMap<>(Map.of("0", "b\na"))));
        return random.oneOf(List.of(
                new Command.Update(List.of(), operations, false),
                new Command.Schedule(List.of(), operations, now),
                new Command.Assign(List.of(), assignments),
                new Command.Checked(new Command.Assign(List.of(), assignments), List.of(), false)));
    }

    private Duration lifetime() {
        return Duration.ofSeconds(20L + random.nextInt(200));
    }

    private Command schedule(String namespace, Instant due) {
        return new Command.Schedule(List.of(), operations(namespace, random.nextInt(4) == 0 ? lifetime() : null), due);
    }

    private List<Operation> operations(String namespace, @Nullable Duration lifetime) {
        List<Operation> operations = new ArrayList<>();
        edit(namespace)
                .forEach((key, value) -> operations.add(
                        value == null
                                ? new Operation.Remove(namespace, key)
                                : new Operation.Put(namespace, key, value, lifetime)));
        return operations;
    }

    /** By key the new value, or null for a removal. */
    private SortedMap<String, @Nullable String> edit(String namespace) {
        List<String> list = random.oneOf(LISTS);
        SortedMap<String, @Nullable String> edit = new TreeMap<>();
        switch (random.nextInt(10)) {
            case 0, 1 -> {
                int size = random.nextInt(ITEMS_MAX);
                for (int index = 0; index < ITEMS_MAX; index++) {
                    setItem(edit, list, index, index < size);
                }
                Namespace present = state.get().namespace(namespace);
                edit.entrySet().removeIf(item -> item.getValue() == null && present.value(item.getKey()) == null);
            }
            case 2, 3 -> setItem(edit, list, firstFree(namespace, list), true);
            case 4 -> edit.put(random.oneOf(OTHER_KEYS), random.nextBoolean() ? random.oneOf(VALUES) : null);
            case 5, 6 -> {
                String pattern = list.get(0);
                edit.put(ListKeys.whole(pattern.substring(0, pattern.indexOf("[#]"))), null);
                int size = random.nextInt(ITEMS_MAX);
                for (int index = 0; index < size; index++) {
                    setItem(edit, list, index, true);
                }
            }
            default -> setItem(edit, List.of(random.oneOf(list)), random.nextInt(ITEMS_MAX), random.nextInt(4) > 0);
        }
        return edit;
    }

    private void setItem(Map<String, @Nullable String> edit, List<String> list, int index, boolean isPresent) {
        list.forEach(pattern -> edit.put(key(pattern, index), isPresent ? random.oneOf(VALUES) : null));
    }

    private int firstFree(String namespace, List<String> list) {
        int index = 0;
        while (index < ITEMS_MAX - 1 && state.get().namespace(namespace).value(key(list.get(0), index)) != null) {
            index++;
        }
        return index;
    }

    private static String key(String pattern, int index) {
        return pattern.replace("#", Integer.toString(index));
    }

    /** Mostly promotes a rollout only after other writes have met it. */
    private Command rollOut(String namespace, Instant now) {
        RolloutRecord open = Rollouts.openIn(state.get(), namespace).orElse(null);
        if (open == null) {
            return general.start(operations(namespace, null));
        }
        boolean hasChanged = state.get().namespace(namespace).revision() > open.revision();
        if (hasChanged && random.nextBoolean()) {
            return Command.ControlRollout.byHand(open.id(), RolloutAction.PROMOTE);
        }
        return random.nextInt(6) == 0 ? general.control(List.of(open)) : besideCandidate(namespace, now);
    }

    /** Changes an item of a list that the open rollout changes too: now, for a few seconds, or by a schedule that is due. */
    private Command besideCandidate(String namespace, Instant now) {
        List<String> candidates =
                List.copyOf(Rollouts.candidates(state.get(), namespace).keySet());
        String key = random.oneOf(candidates).replaceFirst("\\[\\d]", "[" + random.nextInt(ITEMS_MAX) + "]");
        List<Operation> operations = List.of(random.oneOf(List.of(
                new Operation.Put(namespace, key, random.oneOf(VALUES)),
                new Operation.Put(namespace, key, random.oneOf(VALUES), Duration.ofSeconds(5)),
                new Operation.Remove(namespace, key))));
        return random.nextInt(4) == 0
                ? new Command.Schedule(List.of(), operations, now)
                : new Command.Update(List.of(), operations, false);
    }

    private Command assign(String namespace) {
        ImportMode mode = random.nextInt(4) == 0 ? ImportMode.REPLACE : ImportMode.MERGE;
        return new Command.Assign(List.of(), List.of(new Assignment(namespace, mode, edit(namespace))));
    }

    /** As from a file whose keys are not sorted. */
    private Command importInOrder(String namespace) {
        List<String> keys =
                random.oneOf(List.of(List.of("timeout", "hosts[0]", "hosts[1]"), List.of("z", "timeout", "a")));
        SortedMap<String, @Nullable String> values = new TreeMap<>();
        keys.forEach(key -> values.put(key, random.oneOf(VALUES)));
        Assignment file = new Assignment(namespace, random.oneOf(List.of(ImportMode.values())), values);
        return new Command.Assign(List.of(), OrderWrites.with(state.get(), file, keys));
    }

    /** Sets or removes the rule that refuses a gap. */
    private Command changeListRule(String namespace) {
        Rule rule = Rule.wholeList("hosts");
        String schema = SystemNamespaces.schema(namespace);
        Operation change = random.nextInt(3) == 0
                ? new Operation.Put(schema, rule.target(), rule.text())
                : new Operation.Remove(schema, rule.target());
        return new Command.Checked(
                new Command.Update(List.of(), List.of(change), false), List.of(), random.nextBoolean());
    }

    /** Of the whole namespace or of some keys, as {@link dev.confab.Rollback} sends it. */
    private Command rollback(String namespace) {
        State then = random.oneOf(past.subList(Math.max(0, past.size() - PAST_STATES), past.size()));
        boolean isWhole = random.nextInt(3) == 0;
        SortedMap<String, @Nullable String> values = new TreeMap<>();
        for (String key :
                isWhole ? then.namespace(namespace).keys() : edit(namespace).keySet()) {
            values.put(key, then.namespace(namespace).value(key));
        }
        String note = new RollbackNote(then.revision(), isWhole ? 0 : values.size()).text();
        Assignment restored = new Assignment(namespace, isWhole ? ImportMode.REPLACE : ImportMode.MERGE, values);
        Assignment noted =
                new Assignment(SystemNamespaces.ROLLBACKS, ImportMode.MERGE, new TreeMap<>(Map.of(namespace, note)));
        return new Command.Assign(List.of(), List.of(restored, noted));
    }

    /** Removes an expiry or a scheduled change from the reserved namespace that holds it. */
    private Command cancel(String reserved) {
        List<String> keys = List.copyOf(state.get().namespace(reserved).keys());
        Operation removal = new Operation.Remove(reserved, keys.isEmpty() ? "unknown" : random.oneOf(keys));
        return new Command.Update(List.of(), List.of(removal), false);
    }
}
