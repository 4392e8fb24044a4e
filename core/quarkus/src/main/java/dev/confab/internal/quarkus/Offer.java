package dev.confab.internal.quarkus;

import dev.confab.internal.quarkus.Snapshot.Group;
import dev.confab.internal.replica.Hider;
import dev.confab.internal.replica.LayeredValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values of an application's layers as properties, before they are checked. Not changed after its construction. */
final class Offer {

    private static final Pattern INDEX = Pattern.compile("\\[(\\d{1,9})]");

    private final LayeredValues values;
    private final PropertyNames names;
    private final Map<String, Group> groups = new HashMap<>();
    private final List<Property> fixed = new ArrayList<>();
    private final Map<String, Hider> hidden = new HashMap<>();

    Offer(LayeredValues values, PropertyNames names, FixedKeys fixedKeys) {
        this.values = values;
        this.names = names;
        List<Property> active = new ArrayList<>();
        for (String key : values.values().values().sortedKeys()) {
            Property property = new Property(
                    names.property(key), key, Objects.requireNonNull(values.value(key)), values.failure(key));
            if (fixedKeys.reason(property.name()).isPresent()) {
                fixed.add(property);
            } else if (!property.name().startsWith("%")) {
                active.add(property);
            }
        }
        active.forEach(this::add);
        groups.values().forEach(Offer::joinLists);
        active.forEach(this::noteIfHidden);
        values.namespaces()
                .forEach(layer ->
                        values.state().namespace(layer).values().sortedKeys().forEach(this::addSpelling));
    }

    LayeredValues values() {
        return values;
    }

    Snapshot snapshot() {
        return new Snapshot(groups);
    }

    /** What the snapshot leaves out because of {@link FixedKeys}. */
    List<Property> fixed() {
        return fixed;
    }

    /** Maps each key that loses to another name of its property to that key, or to its layer if that is a higher one. */
    Map<String, Hider> hidden() {
        return hidden;
    }

    /** The keys of those groups that were removed, if no layer has anything of their group. */
    Stream<String> removed(Predicate<String> isGroup) {
        return values.namespaces().stream()
                .flatMap(layer -> values.state().namespace(layer).tombstones().sortedKeys().stream())
                .filter(key -> {
                    String group = PropertyNames.group(names.property(key));
                    return isGroup.test(group) && !groups.containsKey(group);
                });
    }

    private void add(Property property) {
        int rank = names.rank(values.layerOf(property.key()), property.key());
        Group group =
                groups.merge(PropertyNames.group(property.name()), new Group(rank, new TreeMap<>()), Offer::stronger);
        if (group.rank() == rank) {
            group.properties().putIfAbsent(PropertyNames.unquoted(property.name()), property);
        }
    }

    private void noteIfHidden(Property property) {
        Map<String, Property> winners = snapshot().properties(PropertyNames.group(property.name()));
        String winner = winners.getOrDefault(
                        PropertyNames.unquoted(property.name()),
                        winners.values().iterator().next())
                .key();
        if (values.layerOf(winner) != values.layerOf(property.key())) {
            hidden.put(property.key(), new Hider(Hider.Kind.LAYER, values.layerNameOf(winner)));
        } else if (!winner.equals(property.key())) {
            hidden.put(property.key(), new Hider(Hider.Kind.KEY, winner));
        }
    }

    /** A higher layer's {@code maxItems} replaces a lower one's {@code max-items}, and SmallRye knows only one of the two names. */
    private void addSpelling(String key) {
        String counting = values.counting(key);
        Group source = counting == null || counting.equals(key)
                ? null
                : groups.get(PropertyNames.group(names.property(counting)));
        if (source == null) {
            return;
        }
        String spelling = PropertyNames.withoutIndexes(names.property(key));
        Group present = groups.get(PropertyNames.group(spelling));
        if (present == null || present.rank() > source.rank()) {
            Map<String, Property> renamed = new TreeMap<>();
            for (Property property : source.properties().values()) {
                String name = spelling
                        + property.name()
                                .substring(PropertyNames.withoutIndexes(property.name())
                                        .length());
                renamed.put(PropertyNames.unquoted(name), property.named(name));
            }
            groups.put(PropertyNames.group(spelling), new Group(source.rank(), renamed));
        }
    }

    private static void joinLists(Group group) {
        Map<String, SortedMap<Integer, Property>> lists = new HashMap<>();
        Set<String> withNestedItems = new HashSet<>();
        for (Property property : group.properties().values()) {
            for (Matcher index = INDEX.matcher(property.name()); index.find(); ) {
                String list = property.name().substring(0, index.start());
                if (index.end() == property.name().length()) {
                    lists.computeIfAbsent(list, any -> new TreeMap<>()).put(Integer.valueOf(index.group(1)), property);
                } else {
                    withNestedItems.add(list);
                }
            }
        }
        lists.keySet().removeAll(withNestedItems);
        lists.forEach((list, items) ->
                group.properties().put(PropertyNames.unquoted(list), Property.joined(list, items.values())));
    }

    private static Group stronger(Group first, Group second) {
        return first.rank() <= second.rank() ? first : second;
    }
}
