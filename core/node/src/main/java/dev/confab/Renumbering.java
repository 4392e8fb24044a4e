package dev.confab;

import dev.confab.internal.checks.Encryption;
import dev.confab.internal.node.Node;
import dev.confab.internal.settings.ListItems;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.WholeList;
import dev.confab.internal.write.Turn;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives the items of a list the indexes from 0 on, perhaps without one of them, as of one state. Used once. */
final class Renumbering {

    private final WholeList list;
    private final Encryption encryption;
    private final Map<String, VersionedValue> seen;
    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, String> newNames = new HashMap<>();

    private Renumbering(State state, WholeList list, OptionalInt removed, Encryption encryption) {
        this.list = list;
        this.encryption = encryption;
        this.seen = keysIn(state.namespace(list.namespace()));
        SortedMap<Integer, Map<String, String>> items = ListItems.byIndex(list.name(), seen.keySet());
        if (removed.isPresent() && items.remove(removed.getAsInt()) == null) {
            throw new IllegalArgumentException(list.namespace() + " has no item "
                    + ListKeys.item(list.name(), removed.getAsInt()) + "; the first item has the index 0");
        }
        int next = 0;
        for (Map<String, String> item : items.values()) {
            String prefix = ListKeys.item(list.name(), next++);
            item.forEach((rest, key) -> move(state, key, prefix + rest));
        }
        if (removed.isPresent() && items.isEmpty()) {
            values.put(list.name(), ""); // it stays a list, and goes on hiding that of a lower layer
        }
        seen.keySet().stream()
                .filter(key -> ListKeys.indexIn(list.name(), key) == null)
                .forEach(text -> move(state, text, text));
    }

    /** A sealed text opens only under its own key. */
    private void move(State state, String from, String to) {
        String text = Objects.requireNonNull(seen.get(from)).value();
        boolean mustOpen = !from.equals(to) && state.seals().covers(list.namespace());
        newNames.put(from, to);
        values.put(to, mustOpen ? encryption.requirePlaintext(list.namespace(), from, text) : text);
    }

    private Map<String, VersionedValue> keysIn(Namespace namespace) {
        Map<String, VersionedValue> keys = new TreeMap<>();
        ListKeys.of(namespace, list.name())
                .forEach(key -> keys.put(key, namespace.get(key).orElseThrow()));
        return keys;
    }

    /** Voters can check only that the whole namespace is unchanged, so this tries again after a change of other keys. */
    static CompletableFuture<Outcome> commit(WriteContext context, WholeList list, OptionalInt removed) {
        Node node = context.node();
        Encryption encryption = context.encryption();
        State atCall = node.replica().state();
        Renumbering first = new Renumbering(atCall, list, removed, encryption);
        Function<Turn, CompletableFuture<Outcome>> attempt = turn -> {
            State state = node.replica().state();
            if (first.isCurrent(state)) {
                return turn.write(first.command(state));
            }
            return removed.isPresent() // an index means the item that the caller saw
                    ? CompletableFuture.completedFuture(first.conflict(state))
                    : turn.write(new Renumbering(state, list, removed, encryption).command(state));
        };
        Function<Turn, CompletableFuture<Outcome>> work = turn -> turn.repeat(
                "namespace " + list.namespace(),
                number -> attempt.apply(turn),
                conflict -> removed.isEmpty() || first.isCurrent(node.replica().state()));
        return context.answer(by -> node.writeInTurn(by, first.command(atCall), context.deadline(), encryption, work));
    }

    private boolean isCurrent(State state) {
        return keysIn(state.namespace(list.namespace())).equals(seen);
    }

    private Outcome conflict(State state) {
        long revision =
                seen.values().stream().mapToLong(VersionedValue::revision).max().orElse(0);
        return new Outcome.Conflict(
                state.revision(),
                new Condition.Unchanged(list.namespace(), revision),
                state.namespace(list.namespace()).revision());
    }

    /** Assignments, because the limits of a transaction would refuse a long list. */
    private Command command(State state) {
        SortedMap<String, @Nullable String> whole = new TreeMap<>();
        if (!values.keySet().equals(seen.keySet())) {
            whole.putAll(values);
            whole.put(ListKeys.whole(list.name()), null);
        }
        String name = list.namespace();
        List<Condition> conditions = new ArrayList<>(
                List.of(new Condition.Unchanged(name, state.namespace(name).revision())));
        List<Assignment> assignments = new ArrayList<>(List.of(new Assignment(name, ImportMode.MERGE, whole)));
        KeyOrder present = KeyOrder.of(state, name);
        if (!present.isEmpty() && !whole.isEmpty() && !keepsOrder(present)) {
            OrderWrites.placing(
                            state, name, renamed(present, state.namespace(name).keys()))
                    .ifPresent(assignments::add);
        }
        conditions.add(new Condition.Unchanged(SystemNamespaces.order(name), state.revision()));
        return new Command.Assign(conditions, assignments);
    }

    /** Whether the items only move to keys that have the right places already. Then the rest of the namespace need not be sorted. */
    private boolean keepsOrder(KeyOrder order) {
        return seen.keySet().containsAll(values.keySet())
                && renamed(order, seen.keySet()).equals(order.sort(values.keySet()));
    }

    /** Sorts those present keys, and returns what they are called afterwards. */
    private List<String> renamed(KeyOrder order, Collection<String> keys) {
        return order.sort(keys).stream()
                .map(key -> seen.containsKey(key) ? newNames.getOrDefault(key, list.name()) : key)
                .filter(key -> values.containsKey(key) || !ListKeys.isIn(list.name(), key))
                .distinct()
                .toList();
    }
}
