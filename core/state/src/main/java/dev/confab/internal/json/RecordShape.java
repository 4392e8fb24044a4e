package dev.confab.internal.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The components of a record class, by the names of their JSON members. Immutable. */
public final class RecordShape {

    private static final Map<Class<?>, RecordShape> KNOWN = new ConcurrentHashMap<>();

    private final Class<?> type;
    private final Map<String, RecordComponent> components = new LinkedHashMap<>();

    private RecordShape(Class<?> type) {
        this.type = type;
        for (RecordComponent component : type.getRecordComponents()) {
            Json.Name name = component.getAnnotation(Json.Name.class);
            component.getAccessor().setAccessible(true);
            components.put(name == null ? component.getName() : name.value(), component);
        }
    }

    /** Only for Confab's own classes, since it keeps them. */
    public static RecordShape of(Class<?> type) {
        return KNOWN.computeIfAbsent(type, RecordShape::new);
    }

    public List<String> names() {
        return List.copyOf(components.keySet());
    }

    Members members(Record value) {
        Members members = new Members();
        components.forEach((name, component) -> {
            try {
                Object part = component.getAccessor().invoke(value);
                members.with(
                        name,
                        Boolean.FALSE.equals(part) && component.isAnnotationPresent(Json.Flag.class) ? null : part);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
        return members;
    }

    /** Returns a record with the values that the function gives for the names and components. */
    public Object create(BiFunction<String, RecordComponent, @Nullable Object> values) {
        List<@Nullable Object> arguments = new ArrayList<>();
        components.forEach((name, component) -> arguments.add(values.apply(name, component)));
        try {
            Constructor<?> canonical = type.getDeclaredConstructor(
                    components.values().stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(arguments.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
