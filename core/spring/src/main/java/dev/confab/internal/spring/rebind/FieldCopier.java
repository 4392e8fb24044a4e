package dev.confab.internal.spring.rebind;

import dev.confab.internal.spring.rebind.ObjectState.Saved;
import dev.confab.internal.spring.rebind.PropertyCopier.Change;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;

/**
 * Does for one object what its setters cannot. A start calls no setter for a removed property, and a setter may depend on what was set before.
 * So a field that the two bindings left with different values gets that of the fresh instance, if it does not have it yet. Fields that no
 * binding wrote are not touched. Used once.
 */
final class FieldCopier {

    private final Change<Object> bean;
    private final Map<Field, BeanProperty> owners = new HashMap<>();
    private final Set<BeanProperty> changed = new HashSet<>();
    private final List<Merged> merged = new ArrayList<>();
    private final List<BeanProperty> removed = new ArrayList<>();
    private final Set<BeanProperty> resetBySetter = new HashSet<>();
    private final Set<BeanProperty> refused = new HashSet<>();
    private final SetterEffects effects;
    private boolean hasNestedRefusal;

    /** What the live object is to have in place of a map, a collection or a nested object of the fresh one. */
    private record Merged(BeanProperty property, Object fresh, Object live) {}

    FieldCopier(Change<Object> bean, List<BeanProperty> properties) {
        this.bean = bean;
        this.effects = new SetterEffects(bean, properties);
        properties.forEach(property -> owners.put(property.field(), property));
    }

    /** @param fresh what the fresh instance has, if the live one gets a merged value in its place */
    void onChange(BeanProperty property, @Nullable Object fresh, @Nullable Object value) {
        changed.add(property);
        if (fresh != null && value != null) {
            merged.add(new Merged(property, fresh, value));
        }
    }

    /** What a setter refused does not get in through a field. */
    void onRefusal(BeanProperty property) {
        refused.add(property);
    }

    void onNestedRefusal() {
        hasNestedRefusal = true;
    }

    /** Calls the setter with the default, if it stored its last argument as it was: it may pass its values on. */
    void remove(BeanProperty property) {
        removed.add(property);
        try {
            Object argument = bean.old().child(property.name()).value;
            if (property.isReadable() && !Values.differ(property.readStored(bean.live()), argument)) {
                Object byDefault = property.readStored(bean.fresh());
                property.write(bean.live(), byDefault);
                if (Values.differ(argument, byDefault)) {
                    resetBySetter.add(property);
                }
            }
        } catch (RuntimeException e) {
            // A setter need not accept its default, null for one. The fields are set without it.
        }
    }

    /** @param stuck gets each removed property that does not have its default afterwards, or of which that is not known */
    void copy(Consumer<ConfigurationPropertyName> stuck) {
        boolean hasUnownedValue = hadAlias();
        for (Field field : ObjectState.fieldsOf(bean.fresh().getClass())) {
            Object present = ReflectionUtils.getField(field, bean.live());
            boolean isCopied = !Modifier.isStatic(field.getModifiers()) && copy(field, present);
            boolean isValue =
                    !Modifier.isFinal(field.getModifiers()) && (present == null || Values.isComparable(present));
            hasUnownedValue |= !owners.containsKey(field) && (isCopied || isValue);
        }
        boolean isAliasRemoved = removed.stream().anyMatch(property -> property.field() == null);
        effects.correct(
                fieldsOf(refused.stream()),
                fieldsOf(merged.stream().map(Merged::property)),
                isAliasRemoved && refused.isEmpty() && !hasNestedRefusal);
        for (BeanProperty property : removed) {
            boolean isStoredHere = property.field() != null || hasUnownedValue || resetBySetter.contains(property);
            if (!isStoredHere || differs(property)) {
                stuck.accept(bean.old().child(property.name()).name);
            }
        }
    }

    /** Whether the previous binding wrote the field of a property that it did not bind. */
    private boolean hadAlias() {
        BoundValue old = bean.old();
        return old.before != null
                && old.treeAfter.paths().stream().anyMatch(path -> {
                    BeanProperty owner = owners.get(path.get(0));
                    return owner != null && !old.child(owner.name()).isBound() && old.hasWritten(path);
                });
    }

    private static Set<Field> fieldsOf(Stream<BeanProperty> properties) {
        return properties.map(BeanProperty::field).filter(Objects::nonNull).collect(Collectors.toSet());
    }

    private boolean differs(BeanProperty property) {
        try {
            return Values.differ(property.readStored(bean.live()), property.readStored(bean.fresh()));
        } catch (RuntimeException e) { // a getter may insist on a value
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean copy(Field field, @Nullable Object present) {
        BeanProperty owner = owners.get(field);
        boolean isOfChanged = changed.contains(owner);
        if (refused.contains(owner)
                || (owner != null && !isOfChanged && hasParts(bean.next().child(owner.name())))) {
            return false;
        }
        Saved was = written(bean.old(), field);
        Saved is = written(bean.next(), field);
        boolean isDropped = was != null && (is == null || (owner == null && removed.size() > resetBySetter.size()));
        boolean isDifferent = is != null && (was == null || Values.differ(was.contents(), is.contents()));
        if (!isOfChanged && !isDropped && !(isDifferent && refused.isEmpty())) {
            return false;
        }
        Object wanted = wanted(field);
        if (wanted != ReflectionUtils.getField(field, bean.fresh()) && Values.haveSameObjects(present, wanted)) {
            return false; // the setter has stored the merged contents, in an order of its own
        }
        boolean isUnknown = isDropped && wanted != null && wanted != present && !Values.isComparable(wanted);
        if (!isUnknown && !Values.differ(present, wanted)) {
            return false;
        }
        ObjectState.set(field, bean.live(), wanted);
        return true;
    }

    private static boolean hasParts(BoundValue bound) {
        return !bound.children.isEmpty() || Values.isContainer(bound.value);
    }

    /** Returns what that binding wrote to the field, or null. Of an object that Boot made, the defaults are not known. */
    private @Nullable Saved written(BoundValue binding, Field field) {
        Saved after = binding.after == null ? null : binding.after.get(field);
        Saved before = binding.before == null ? null : binding.before.get(field);
        if (after != null && before != null) {
            return before.isReplacedBy(after) ? after : null;
        }
        BeanProperty owner = owners.get(field);
        return owner == null || binding.child(owner.name()).isBound() ? after : null;
    }

    /** The merged value if the fresh instance keeps a property in that field: by its name, or else by what it holds. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object wanted(Field field) {
        Object fresh = ReflectionUtils.getField(field, bean.fresh());
        for (Merged each : merged) {
            boolean isCopyOfField = each.property().field() == null
                    && !owners.containsKey(field)
                    && Values.haveSameObjects(each.fresh(), fresh);
            boolean isItsField = field.equals(each.property().field()) ? each.fresh() == fresh : isCopyOfField;
            if ((isItsField || (each.fresh() == fresh && !Values.isContainer(fresh)))
                    && field.getType().isInstance(each.live())) {
                return each.live();
            }
        }
        return fresh;
    }
}
