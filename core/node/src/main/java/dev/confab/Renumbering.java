package dev.confab;

import dev.confab.internal.node.Node;
import dev.confab.internal.settings.ListItems;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.WholeList;
import dev.confab.internal.write.Encryption;
import dev.confab.internal.write.Requester;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Gives the items of a list the indexes from 0 on, perhaps without one of them. Used once. */
final class Renumbering {

    private final WriteContext context;
    private final Node node;
    private final WholeList list;
    private final Encryption encryption;
    private final Map<String, VersionedValue> seen;
    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, String> newNames = new HashMap<>();

    Renumbering(WriteContext context, WholeList list, OptionalInt removed) {
        this.context = context;
        this.node = context.node();
        this.list = list;
        this.encryption = context.encryption();
        State state = node.replica().state();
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

    CompletableFuture<Outcome> commit() {
        Map<String, Set<String>> keys = Map.of(list.namespace(), Set.of(list.name(), ListKeys.whole(list.name())));
        return context.answer(by -> node.settingWaits().afterWrite(attempt(by, 1), () -> keys, context.deadline()));
    }

    /** Voters can check only that the whole namespace is unchanged, so this tries again after a change of other keys. */
    private CompletableFuture<Outcome> attempt(Requester by, int attempts) {
        State state = node.replica().state();
        Namespace present = state.namespace(list.namespace());
        if (!keysIn(present).equals(seen)) {
            long revision = seen.values().stream()
                    .mapToLong(VersionedValue::revision)
                    .max()
                    .orElse(0);
            return CompletableFuture.completedFuture(new Outcome.Conflict(
                    state.revision(), new Condition.Unchanged(list.namespace(), revision), present.revision()));
        }
        SortedMap<String, @Nullable String> whole = new TreeMap<>();
        if (!values.keySet().equals(seen.keySet())) {
            whole.putAll(values);
            whole.put(ListKeys.whole(list.name()), null);
        }
        return node.writes()
                .write(by, command(state, whole), context.deadline(), encryption)
                .thenComposeAsync(
                        outcome -> outcome instanceof Outcome.Conflict && attempts < NamespaceImport.LOOKS_MAX
                                ? attempt(by, attempts + 1)
                                : CompletableFuture.completedFuture(outcome),
                        node.calls().steps());
    }

    /** Assignments, because the limits of a transaction would refuse a long list. */
    private Command command(State state, SortedMap<String, @Nullable String> whole) {
        String name = list.namespace();
        List<Condition> conditions = new ArrayList<>(
                List.of(new Condition.Unchanged(name, state.namespace(name).revision())));
        List<Assignment> assignments = new ArrayList<>(List.of(new Assignment(name, ImportMode.MERGE, whole)));
        KeyOrder present = KeyOrder.of(state, name);
        if (!present.isEmpty() && !whole.isEmpty()) {
            List<String> renamed = present.sort(state.namespace(name).keys()).stream()
                    .map(key -> seen.containsKey(key) ? newNames.getOrDefault(key, list.name()) : key)
                    .filter(key -> values.containsKey(key) || !ListKeys.isIn(list.name(), key))
                    .distinct()
                    .toList();
            OrderWrites.placing(state, name, renamed).ifPresent(order -> {
                assignments.add(order);
                conditions.add(new Condition.Unchanged(order.namespace(), state.revision()));
            });
        }
        return new Command.Assign(conditions, assignments);
    }
}
