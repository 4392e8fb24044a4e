package dev.confab.internal.spring.rebind;

import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.ConfabPropertySource;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/**
 * Gives removed properties their defaults where a new instance does not: in static fields, and in default objects that all instances
 * share. The rest is left alone, since the application reads it meanwhile.
 */
record SharedDefaults(Environment environment, ChangedProperties changed, TrialBinding trial) {

    /** @param blank the new instance, not yet bound; null if there is none */
    void resetRemoved(BoundValue previous, @Nullable Object blank) {
        reset(previous, blank, false);
    }

    /** @param existing what the binder will find under that name */
    private void reset(BoundValue previous, @Nullable Object existing, boolean isInShared) {
        boolean isShared = isInShared || (previous.before != null && previous.before.isOf(existing));
        if (isShared && existing != null) {
            trial.remember(ObjectState.of(existing));
        }
        if (!Values.isContainer(previous.value)) {
            resetProperties(previous, existing, isShared);
            return;
        }
        Object defaults = previous.original == null ? null : previous.original.contents();
        if (isShared && existing instanceof Map<?, ?> map) {
            resetEntries(previous, map, defaults instanceof Map<?, ?> entries ? entries : Map.of());
        } else if (isShared && existing instanceof Collection && isRemoved(previous)) {
            Values.replaceContents(existing, Objects.requireNonNullElse(defaults, List.of()));
        }
        previous.children.values().forEach(child -> reset(child, null, false));
    }

    private void resetProperties(BoundValue previous, @Nullable Object existing, boolean isShared) {
        if (previous.value == null || previous.children.isEmpty() || !changed.isTouched(previous.name)) {
            return;
        }
        Class<?> type = previous.value.getClass();
        List<BeanProperty> properties = BeanProperty.of(type);
        for (BeanProperty property : properties) {
            BoundValue child = previous.child(property.name());
            if (child.isBound() && changed.isTouched(child.name)) {
                Field field = property.field();
                boolean isStatic = field != null && Modifier.isStatic(field.getModifiers());
                boolean isBoundInto = child.before != null || child.text == null;
                Object nested = type.isInstance(existing) && isBoundInto ? read(property, existing) : null;
                reset(child, nested, isShared || isStatic);
                if (property.isSettable() && isRemoved(child)) {
                    trial.rememberStatics(type);
                    child.staticDefaults.forEach((written, saved) -> saved.restore(written, null));
                    if (isShared && type.isInstance(existing)) {
                        resetFields(previous, Objects.requireNonNull(existing), fieldsOf(property, properties));
                    }
                }
            }
        }
    }

    private static @Nullable Object read(BeanProperty property, @Nullable Object bean) {
        try {
            return bean == null ? null : property.readStored(bean);
        } catch (RuntimeException e) { // Boot, too, goes on without the default
            return null;
        }
    }

    /** Resets those of the fields that a binding wrote. If Boot made the object, a new one has the defaults. */
    private static void resetFields(BoundValue previous, Object shared, Predicate<Field> fields) {
        ObjectState bound = Objects.requireNonNull(previous.after);
        ObjectState defaults = Objects.requireNonNullElseGet(
                previous.original, () -> ObjectState.of(BeanUtils.instantiateClass(shared.getClass())));
        defaults.restore(shared, field -> fields.test(field) && defaults.differs(field, bound));
    }

    /** The field of its name; if there is none, all that belong to no property. The binding sets those of other properties again. */
    private static Predicate<Field> fieldsOf(BeanProperty property, List<BeanProperty> all) {
        Field own = property.field();
        return own != null ? own::equals : field -> all.stream().noneMatch(other -> field.equals(other.field()));
    }

    private void resetEntries(BoundValue previous, Map<?, ?> shared, Map<?, ?> defaults) {
        Map<Object, Object> entries = new LinkedHashMap<>(shared);
        for (Object key : previous.entries().keySet()) {
            BoundValue entry = previous.child(previous.childOf(key));
            if (entry.isBound() && isRemoved(entry)) {
                entries.compute(key, (same, bound) -> defaults.get(key));
            }
        }
        Values.replaceContents(shared, entries); // an immutable one has not changed
    }

    private boolean isRemoved(BoundValue previous) {
        if (!changed.isTouched(previous.name)) {
            return false;
        }
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getConfigurationProperty(previous.name) != null || hasDescendant(source, previous.name)) {
                return false;
            }
        }
        return true;
    }

    /** The index behind {@code containsDescendantOf} keeps removed names in Spring Boot 3.3. */
    private static boolean hasDescendant(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        if (source.getUnderlyingSource() instanceof ConfabPropertySource
                && source instanceof IterableConfigurationPropertySource names) {
            return names.stream().anyMatch(name::isAncestorOf);
        }
        return source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT;
    }
}
