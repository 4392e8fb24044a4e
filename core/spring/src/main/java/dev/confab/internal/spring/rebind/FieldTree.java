package dev.confab.internal.spring.rebind;

import dev.confab.internal.spring.rebind.ObjectState.Saved;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** What the instance fields of an object held at one moment, and those of the nested objects that have setters. Immutable. */
final class FieldTree {

    static final FieldTree EMPTY = new FieldTree();

    /** A nested object may be an injected bean, with all that it refers to. Its large maps and collections are left out, too. */
    private static final int DEPTH_MAX = 3;

    private static final ClassValue<Boolean> HAS_SETTER = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
                                .anyMatch(method -> method.getName().startsWith("set"))
                        && !ObjectState.fieldsOf(type).isEmpty();
            } catch (RuntimeException | LinkageError e) { // it names a class that the application lacks
                return false;
            }
        }
    };

    private final Map<List<Field>, Saved> fields = new LinkedHashMap<>();

    private FieldTree() {}

    static FieldTree of(Object object) {
        FieldTree tree = new FieldTree();
        tree.add(List.of(), object);
        return tree;
    }

    private void add(List<Field> parent, Object object) {
        for (Field field : ObjectState.fieldsOf(object.getClass())) {
            if (Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            Object value = ReflectionUtils.getField(field, object);
            List<Field> path = new ArrayList<>(parent);
            path.add(field);
            if (parent.isEmpty() || !Values.isLarge(value)) {
                fields.put(path, Saved.of(value));
            }
            if (value != null
                    && path.size() < DEPTH_MAX
                    && !Values.isContainer(value)
                    && HAS_SETTER.get(value.getClass())) {
                add(path, value);
            }
        }
    }

    /** The fields that lead to each value; an object comes before its fields. */
    Set<List<Field>> paths() {
        return fields.keySet();
    }

    @Nullable
    Saved get(List<Field> path) {
        return fields.get(path);
    }

    /** Whether that field has another value than in the earlier tree, or was not in it. */
    boolean isChangedSince(FieldTree earlier, List<Field> path) {
        Saved was = earlier.get(path);
        Saved is = get(path);
        return is != null && (was == null || was.isReplacedBy(is));
    }

    /** Returns the object that has the last field of the path now, or null. */
    static @Nullable Object ownerOf(List<Field> path, Object root) {
        Object owner = root;
        for (int i = 1; i < path.size(); i++) {
            owner = ReflectionUtils.getField(path.get(i - 1), owner);
            if (!path.get(i).getDeclaringClass().isInstance(owner)) {
                return null;
            }
        }
        return owner;
    }
}
