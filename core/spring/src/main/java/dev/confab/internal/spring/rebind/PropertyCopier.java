package dev.confab.internal.spring.rebind;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Brings what changed between two bindings to the instance that the application has. Its setters get what Boot passed to those of the fresh
 * instance, since getters may return something else. All that did not change stays as it is, also within maps and lists: the application may
 * have set or added it.
 *
 * @param failures gets each property whose setter threw; the others are copied nevertheless
 * @param stuck gets each removed property that could not be given its default
 */
public record PropertyCopier(
        BiConsumer<ConfigurationPropertyName, RuntimeException> failures, Consumer<ConfigurationPropertyName> stuck) {

    /**
     * What the previous binding and the new one have under one name.
     *
     * @param fresh what the fresh instance has there: its default if nothing is bound now
     * @param live what the application has there
     */
    public record Change<T>(BoundValue old, BoundValue next, T fresh, T live) {}

    /** Copies the properties of a bean. Afterwards the new binding describes what the live one has. */
    public void copy(Change<Object> bean) {
        if (Values.isContainer(bean.live())) { // a properties class may be a map itself
            Values.replaceContents(bean.live(), merge(bean));
            return;
        }
        List<BeanProperty> properties = BeanProperty.of(bean.fresh().getClass());
        FieldCopier fields = new FieldCopier(bean, properties);
        List<BeanProperty> refused = new ArrayList<>();
        for (BeanProperty property : properties) {
            BoundValue old = bean.old().child(property.name());
            if (!bean.next().child(property.name()).differsFrom(old)) {
                bean.next().keep(property.name(), old);
            } else if (tryCopy(property, bean, fields) != null) {
                refused.add(property);
            }
        }
        for (BeanProperty property : refused) { // a setter may compare its value with one that is set after it
            BoundValue old = bean.old().child(property.name());
            BoundValue next = bean.next().child(property.name());
            RuntimeException failure = tryCopy(property, bean, fields);
            if (failure != null) {
                failures.accept(next.isBound() ? next.name : old.name, failure);
                bean.next().keep(property.name(), old);
                fields.onRefusal(property);
            }
        }
        fields.copy(stuck);
    }

    private @Nullable RuntimeException tryCopy(BeanProperty property, Change<Object> bean, FieldCopier fields) {
        try {
            copy(property, bean, fields);
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    private void copy(BeanProperty property, Change<Object> bean, FieldCopier fields) {
        BoundValue old = bean.old().child(property.name());
        BoundValue next = bean.next().child(property.name());
        Change<Object> parts = partsOf(property, old, next, bean);
        Object value = parts == null
                ? next.value
                : new PropertyCopier(failures.andThen((name, e) -> fields.onNestedRefusal()), stuck).merge(parts);
        fields.onChange(property, parts == null ? null : parts.fresh(), value);
        if (value == null) {
            fields.remove(property);
        } else if (property.isSettable()) {
            property.write(bean.live(), value);
        } else if (Values.isContainer(value)) {
            Values.replaceContents(property.read(bean.live()), value);
        }
    }

    /** Returns null unless the property has parts, and the bean keeps them as it gets them. */
    @SuppressWarnings("ReferenceEquality")
    private static @Nullable Change<Object> partsOf(
            BeanProperty property, BoundValue old, BoundValue next, Change<Object> bean) {
        boolean isContainer = Values.isContainer(next.isBound() ? next.value : old.value);
        if (!isContainer && (old.text != null || next.text != null)) {
            return null;
        }
        Object fresh = property.readStored(bean.fresh());
        Object live = property.readStored(bean.live());
        if (fresh == null || live == null) {
            return null;
        }
        boolean isKept = isContainer
                ? !property.isSettable() || (isStoredAsGiven(old) && isStoredAsGiven(next))
                : fresh == (next.isBound() ? next.value : property.readStored(bean.fresh()));
        return isKept ? new Change<>(old, next, fresh, live) : null;
    }

    private static boolean isStoredAsGiven(BoundValue container) {
        return !container.isBound() || container.isStoredAsGiven;
    }

    /** Returns what the owner is to have: a new map or collection, the live object with new values, or the fresh one. */
    private Object merge(Change<Object> change) {
        BoundValue old = change.old();
        BoundValue next = change.next();
        Object given = Objects.requireNonNullElse(next.value, change.fresh());
        if (given instanceof Map<?, ?> fresh && change.live() instanceof Map<?, ?> live) {
            return Values.mapLike(fresh, mergeEntries(new Change<>(old, next, fresh, live)));
        }
        if (given instanceof Collection<?> fresh && change.live() instanceof Collection<?> live) {
            return Values.collectionLike(fresh, mergeElements(new Change<>(old, next, fresh, live)));
        }
        if (given.getClass() != change.live().getClass() || !isBoundBySetters(old, next)) {
            return given;
        }
        copy(change); // whoever took it from the bean at the start sees the new values
        return change.live();
    }

    /** If only one of the two bound it, the other has a default, which has to be what that one bound into. */
    private static boolean isBoundBySetters(BoundValue old, BoundValue next) {
        BoundValue bound = next.isBound() ? next : old;
        Class<?> type = Objects.requireNonNull(bound.value).getClass();
        if (old.text != null || next.text != null || type.isArray()) {
            return false;
        }
        return (bound.before != null && bound.before.isOf(bound.value))
                || (old.isBound()
                        && next.isBound()
                        && BindConstructorProvider.DEFAULT.getBindConstructor(type, false) == null);
    }

    /** In the order of the fresh map, then the entries that the application added. */
    private Map<Object, Object> mergeEntries(Change<Map<?, ?>> map) {
        Map<?, ?> before = map.old().entries();
        Map<Object, Object> live = new LinkedHashMap<>(map.live());
        Map<Object, Object> merged = new LinkedHashMap<>();
        map.fresh().forEach((key, fresh) -> {
            BoundValue old = map.old().child(map.old().childOf(key));
            BoundValue next = map.next().child(map.next().childOf(key));
            boolean isConverted = map.old().text != null || map.next().text != null; // from one text
            Object present = live.get(key);
            if (isConverted ? Values.differ(before.get(key), fresh) : next.differsFrom(old)) {
                merged.put(
                        key,
                        present == null || fresh == null || isConverted
                                ? fresh
                                : merge(new Change<>(old, next, fresh, present)));
            } else if (live.containsKey(key)) {
                map.next().keep(map.next().childOf(key), old);
                merged.put(key, present);
            } else if (map.old().isBound() && !before.containsKey(key)) { // else the application removed it
                merged.put(key, fresh);
            }
        });
        if (map.old().isBound()
                || map.next().before != null) { // else Boot has replaced the defaults, for lack of a getter
            live.keySet().removeIf(key -> merged.containsKey(key) || before.containsKey(key));
            merged.putAll(live);
        }
        return merged;
    }

    /** The fresh elements, then those that the application added. */
    private List<Object> mergeElements(Change<Collection<?>> list) {
        List<?> before = list.old().isBound() ? list.old().elements : defaultsOf(list);
        List<Object> merged = new ArrayList<>(list.fresh());
        List<Object> added = Values.without(list.live(), before);
        if (added == null || Values.isSame(list.live(), merged)) {
            return merged; // the application has rewritten the list, or shares it with the fresh instance
        }
        if (before.size() == list.old().children.size()
                && merged.size() == list.next().children.size()) { // else a set has dropped duplicates
            boolean isInPlace = before.size() == merged.size() && list.fresh() instanceof List;
            for (int i = 0; i < Math.min(before.size(), merged.size()); i++) {
                String index = Integer.toString(i);
                BoundValue old = list.old().child(index);
                BoundValue next = list.next().child(index);
                if (list.fresh() instanceof List && !next.differsFrom(old)) {
                    list.next().keep(index, old);
                    merged.set(i, before.get(i));
                } else if (isInPlace) {
                    merged.set(i, merge(new Change<>(old, next, merged.get(i), before.get(i))));
                }
            }
        }
        if (list.next().isBound()) {
            list.next().elements = new ArrayList<>(merged);
        }
        merged.addAll(added);
        return merged;
    }

    /** Without a getter they are not known, and all that the list has is taken for one. */
    private static List<?> defaultsOf(Change<Collection<?>> list) {
        ObjectState original = list.next().original;
        return original != null && original.contents() instanceof List<?> defaults
                ? defaults
                : new ArrayList<>(list.live());
    }
}
