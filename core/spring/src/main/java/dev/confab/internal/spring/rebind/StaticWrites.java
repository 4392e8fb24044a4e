package dev.confab.internal.spring.rebind;

import dev.confab.internal.spring.rebind.ObjectState.Saved;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.util.ReflectionUtils;

/**
 * Notes in each property which static fields of one class its setter wrote. A large map or collection is compared only once, at the end,
 * and a change of it is noted in all properties. Confined to one binding.
 */
final class StaticWrites {

    private final Class<?> type;
    private final ObjectState initial;
    private final Map<Field, Saved> defaults = new HashMap<>();
    private final List<BoundValue> properties = new ArrayList<>();
    private ObjectState last;

    StaticWrites(Class<?> type) {
        this.type = type;
        this.initial = ObjectState.ofStatics(type);
        this.last = ObjectState.ofSmallStatics(type);
    }

    /** What the fields held before the first setter. */
    ObjectState initial() {
        return initial;
    }

    void afterSetter(BoundValue property) {
        ObjectState now = ObjectState.ofSmallStatics(type);
        property.staticDefaults.forEach(defaults::putIfAbsent);
        for (Field field : ObjectState.fieldsOf(type)) {
            if (last.differs(field, now)) {
                note(property, field);
            }
        }
        properties.add(property);
        last = now;
    }

    /** Gives all writers of a field the same default: the second one found the value of the first. */
    @SuppressWarnings("ReferenceEquality")
    void finish() {
        initial.overwritten().forEach((field, saved) -> {
            if (Values.isLarge(saved.reference()) && ReflectionUtils.getField(field, null) == saved.reference()) {
                properties.forEach(property -> note(property, field));
            }
        });
        for (BoundValue property : properties) {
            property.staticDefaults.replaceAll(defaults::getOrDefault);
        }
    }

    private void note(BoundValue property, Field field) {
        Saved before = initial.get(field);
        if (before != null) {
            property.staticDefaults.putIfAbsent(field, before);
        }
    }
}
