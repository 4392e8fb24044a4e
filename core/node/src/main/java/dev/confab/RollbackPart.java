package dev.confab;

import dev.confab.history.PastView;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.history.NamespaceContent;
import dev.confab.internal.history.PastViewAccess;
import dev.confab.internal.history.RollbackNote;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.KeyMoves;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.OrderRecords;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.NameList;
import dev.confab.model.ImportMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Rollback} does to one namespace in that state. Immutable.
 *
 * @param keys those that get their values back; null for the whole namespace
 * @param places the present keys that get their places back; null for those that get their values back
 */
record RollbackPart(
        State present,
        PastView then,
        @Nullable Set<String> keys,
        @Nullable Set<String> places) {

    /** A key that the namespace has both now and then stands for itself, so {@code MW} leaves {@code mW}; any other for all its spellings. */
    RollbackPart withSpellings() {
        if (keys == null) {
            return this;
        }
        List<Namespace> sides = List.of(past().values(), present.namespace(then.name()));
        Set<String> all = new HashSet<>(keys);
        for (String key : keys) {
            if (sides.stream().anyMatch(side -> side.value(key) == null)) {
                sides.stream()
                        .flatMap(side -> side.spellings(KeyGroups.uniform(key)).stream())
                        .filter(other -> KeyGroups.haveSameNumbers(key, other))
                        .forEach(all::add);
            }
        }
        return new RollbackPart(present, then, all, places);
    }

    /** The selected keys whose temporary values have been running since the target or before. */
    Set<String> stillTemporary() {
        Set<String> running = new HashSet<>();
        Predicate<String> isSelected = selector();
        present.namespace(SystemNamespaces.expiry(then.name())).forEach((key, expiry) -> {
            if (expiry.revision() <= then.revision() && isSelected.test(key) && !differs(key)) {
                running.add(key);
            }
        });
        return running;
    }

    private boolean differs(String key) {
        return !Objects.equals(
                past().values().value(key), present.namespace(then.name()).value(key));
    }

    boolean isWhole() {
        return keys == null;
    }

    /** Returns those of the values that it rolls back. Single keys are looked up, so their rollback does not read the namespace. */
    SortedMap<String, String> only(Namespace values) {
        SortedMap<String, String> some = new TreeMap<>();
        if (keys != null && keys.stream().allMatch(key -> ListKeys.listOfWhole(key) == null)) {
            keys.forEach(key -> values.get(key).ifPresent(found -> some.put(key, found.value())));
        } else {
            Predicate<String> isSelected = selector();
            values.forEach((key, found) -> {
                if (isSelected.test(key)) {
                    some.put(key, found.value());
                }
            });
        }
        return some;
    }

    /** The stored values that it brings back. */
    SortedMap<String, String> pastValues() {
        return only(past().values());
    }

    Assignment values() {
        SortedMap<String, @Nullable String> values = new TreeMap<>(pastValues());
        if (keys != null) {
            keys.forEach(key -> values.putIfAbsent(key, null));
        }
        Set<String> left = stillTemporary();
        if (!left.isEmpty()) {
            // Voters end the expiry of each key that is covered, so this names the others one by one.
            Stream.of(then.name(), SystemNamespaces.expiry(then.name()), SystemNamespaces.candidates(then.name()))
                    .flatMap(place -> present.namespace(place).keys().stream())
                    .filter(selector())
                    .forEach(key -> values.putIfAbsent(key, null));
            values.keySet().removeIf(key -> left.contains(key) || ListKeys.listOfWhole(key) != null);
        }
        return new Assignment(then.name(), isWhole() && left.isEmpty() ? ImportMode.REPLACE : ImportMode.MERGE, values);
    }

    /** In a note, 0 keys mean the whole namespace. */
    RollbackNote note() {
        return new RollbackNote(then.revision(), keys == null ? 0 : Math.max(1, keys.size()));
    }

    /** Returns the order that restores the places of the selected keys; empty if they get these places anyway. */
    Optional<Assignment> order() {
        if (OrderRecords.of(present, then.name()).revision() <= then.revision()) {
            return Optional.empty(); // the same order gives each key the same place, also one that comes back
        }
        Set<String> restored = new HashSet<>(pastValues().keySet());
        Set<String> result = new HashSet<>(present.namespace(then.name()).keys());
        result.removeIf(selector());
        result.addAll(restored);
        if (places != null) {
            restored.removeAll(present.namespace(then.name()).keys());
            restored.addAll(places);
        }
        KeyOrder order = KeyOrder.of(present, then.name());
        List<String> placed = KeyMoves.placed(order.arrange(result), past().keysInOrder(), restored);
        // Even an order that equals the sorted one changes how layers are merged, so the first one is undone whole.
        Namespace records = past().order();
        return records != null
                        && records.size() == 0
                        && !order.isEmpty()
                        && placed.equals(KeyOrder.NONE.arrange(result))
                ? Optional.of(OrderWrites.restoring(then.name(), Map.of()))
                : OrderWrites.placing(present, then.name(), placed);
    }

    /** No command can bring an expiry back. */
    Optional<String> warning() {
        Set<String> left = stillTemporary();
        List<String> temporary = Stream.ofNullable(past().expiries())
                .flatMap(expiries -> expiries.keys().stream())
                .filter(selector())
                .filter(key -> !left.contains(key))
                .filter(key -> differs(key) || Encryption.isTemporary(present, then.name(), key))
                .toList();
        return temporary.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        then + " had temporary values, which come back as permanent ones: " + NameList.of(temporary)
                                + "; to get the values beneath them, roll back to before they were put");
    }

    private NamespaceContent past() {
        return PastViewAccess.VIEW.get().content(then);
    }

    private Predicate<String> selector() {
        Set<String> named = keys;
        if (named == null) {
            return key -> true;
        }
        List<String> lists = named.stream()
                .map(ListKeys::listOfWhole)
                .filter(Objects::nonNull)
                .toList();
        return key -> named.contains(key) || lists.stream().anyMatch(list -> ListKeys.isIn(list, key));
    }
}
