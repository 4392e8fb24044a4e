package dev.confab.internal.settings;

import dev.confab.internal.text.NativeImage;
import dev.confab.settings.Default;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds out by reflection how a record or an interface is bound, and all that speaks against it. Used once per type. */
final class TypeReader {

    /** How deep records may lie in one another. */
    static final int DEPTH_MAX = 16;

    /** How many components a type may have, with those of all types below. */
    static final int COMPONENTS_MAX = 10_000;

    private final Map<Class<?>, TypeDecoder<?>> decoders;
    private final List<String> problems = new ArrayList<>();
    private final Deque<Class<?>> open = new ArrayDeque<>();

    private int components;

    private TypeReader(Map<Class<?>, TypeDecoder<?>> decoders) {
        this.decoders = decoders;
    }

    /**
     * Returns how it is read.
     *
     * @param decoders those of the application
     * @param isGiven whether its components have defaults from an instance
     * @throws IllegalArgumentException where it cannot be bound
     */
    static ComponentReader read(Class<?> type, Map<Class<?>, TypeDecoder<?>> decoders, boolean isGiven) {
        TypeReader reader = new TypeReader(decoders);
        ComponentReader shape = reader.shape(type, type.getSimpleName(), isGiven);
        if (!reader.problems.isEmpty() || shape == null) {
            throw new IllegalArgumentException(
                    type.getName() + " cannot be bound:\n  " + String.join("\n  ", reader.problems));
        }
        return shape;
    }

    private @Nullable ComponentReader shape(Class<?> type, String where, boolean isGiven) {
        if (components > COMPONENTS_MAX) {
            return null;
        }
        boolean isOfApplication = !type.getName().startsWith("java.") && type.getTypeParameters().length == 0;
        if (!type.isRecord() && !type.isInterface() || !isOfApplication || type.isAnnotation()) {
            return problem(
                    where + " must be a record or an interface of the application without type parameters, or a type"
                            + " with a decoder, was " + type.getName()
                            + (isKotlinClass(type) && !type.isInterface() && !type.isRecord()
                                    ? "; annotate a data class with @JvmRecord"
                                    : ""));
        }
        if (type.isSealed() || type.isHidden()) {
            return problem(where + " is sealed or hidden, so that nobody can implement it");
        }
        if (open.contains(type) || open.size() >= DEPTH_MAX) {
            return problem(where + " must not contain itself, nor lie more than " + DEPTH_MAX + " deep");
        }
        open.addLast(type);
        try {
            return type.isRecord() ? record(type, where, isGiven) : implementation(type, where, isGiven);
        } catch (IllegalAccessException | InaccessibleObjectException e) {
            return problem(where + " must be accessible: open its package to dev.confab (" + e.getMessage() + ")");
        } catch (Error e) {
            if (!NativeImage.isMissingRegistration(e)) {
                throw e;
            }
            return problem(where + " is not registered in this native image; " + NativeImage.howToRegister(type)
                    + ", and register each record and interface inside it too");
        } finally {
            open.removeLast();
        }
    }

    private static boolean isKotlinClass(Class<?> type) {
        return Arrays.stream(type.getAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
    }

    private ComponentReader record(Class<?> type, String where, boolean isGiven) throws IllegalAccessException {
        RecordComponent[] parts = type.getRecordComponents();
        Constructor<?> constructor = canonical(type, parts);
        Object own = isGiven ? null : ownInstance(type, where);
        List<BoundType.Component> found = new ArrayList<>();
        int position = 0;
        for (RecordComponent part : parts) {
            String name = where + "." + part.getName();
            Method accessor = part.getAccessor();
            accessor.setAccessible(true);
            Function<Object, @Nullable Object> get =
                    function(MethodHandles.lookup().unreflect(accessor));
            boolean hasDefault = isGiven || own != null && get.apply(own) != null;
            // Kotlin's @get:Default is on the accessor alone.
            AnnotatedElement annotated = hasDefault || part.isAnnotationPresent(Default.class) ? part : accessor;
            String marked = part.getName() + valueClassSuffix(type, ++position);
            component(marked, name, part.getGenericType(), annotated, get, hasDefault, null)
                    .map(each -> each.withProperty(part.getName()))
                    .ifPresent(found::add);
        }
        requireDifferentKeys(found, where);
        return new BoundType(found, spread(MethodHandles.lookup().unreflectConstructor(constructor)), own);
    }

    /** The component of a value class has the type of that class's field. Only the name of Kotlin's {@code componentN} method tells. */
    private static String valueClassSuffix(Class<?> type, int position) {
        String plain = "component" + position;
        return Arrays.stream(isKotlinClass(type) ? type.getMethods() : new Method[0])
                .map(Method::getName)
                .filter(name -> name.startsWith(plain + "-"))
                .map(name -> name.substring(plain.length()))
                .findFirst()
                .orElse("");
    }

    private void requireDifferentKeys(List<BoundType.Component> found, String where) {
        Map<String, String> byKey = new HashMap<>();
        for (BoundType.Component component : found) {
            String key = KeyNames.dashed(component.name());
            String other = byKey.putIfAbsent(key, component.name());
            if (other != null) {
                problem(where + "." + component.name() + " is read from the key " + key + ", as " + other
                        + " is; rename one of them");
            }
        }
    }

    private static Constructor<?> canonical(Class<?> type, RecordComponent[] parts) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("a record has a canonical constructor, " + type + " has none", e);
        }
    }

    /** What its constructor without arguments makes, where it has one. */
    private @Nullable Object ownInstance(Class<?> type, String where) {
        if (type.getRecordComponents().length == 0) {
            return null;
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (NoSuchMethodException e) {
            return null;
        } catch (ReflectiveOperationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return problem(where + ": its constructor without arguments failed: " + BindingError.reason(cause));
        }
    }

    private ComponentReader implementation(Class<?> type, String where, boolean isGiven) throws IllegalAccessException {
        InterfaceProxy.requireRegistered(type);
        List<Method> methods = new ArrayList<>(List.of(type.getMethods()));
        methods.removeIf(method -> Modifier.isStatic(method.getModifiers())
                || method.isBridge()
                || isOfObject(method)
                || InterfaceProxy.hasBody(method) && method.getParameterCount() > 0);
        methods = oneOfEach(methods, where);
        List<String> names = methods.stream().map(Method::getName).toList();
        InterfaceProxy.Maker maker = InterfaceProxy.maker(type, names);
        Map<String, String> properties = PropertyNames.byMethod(names);
        List<BoundType.Component> found = new ArrayList<>();
        for (Method method : methods) {
            String name = where + "." + method.getName();
            if (method.getParameterCount() > 0 || method.getReturnType() == void.class) {
                problem(name + " must have no parameters and return something");
                continue;
            }
            if (method.isDefault() && method.isAnnotationPresent(Default.class)) {
                problem(name + " is a default method and has @Default; leave one of them out");
            }
            component(
                            method.getName(),
                            name,
                            method.getGenericReturnType(),
                            method,
                            instance -> unchecked(() -> InterfaceProxy.valueOf(instance, method)),
                            isGiven || InterfaceProxy.hasBody(method),
                            InterfaceProxy.hasBody(method) ? maker.byDefault(method.getName()) : null)
                    .map(each -> each.withProperty(properties.getOrDefault(each.name(), each.name())))
                    .ifPresent(found::add);
        }
        requireDifferentKeys(found, where);
        return new BoundType(found, maker, null);
    }

    /** Of a method that is inherited twice or narrowed, the declaration with the narrowest type counts, and then one with a default. */
    private List<Method> oneOfEach(List<Method> methods, String where) {
        Map<String, Method> byName = new TreeMap<>();
        for (Method method : methods) {
            byName.merge(method.getName() + Arrays.toString(method.getParameterTypes()), method, (one, other) -> {
                Default first = one.getAnnotation(Default.class);
                Default second = other.getAnnotation(Default.class);
                if (one.getReturnType() != other.getReturnType()) {
                    return one.getReturnType().isAssignableFrom(other.getReturnType()) ? other : one;
                }
                if (first != null && second != null && !first.equals(second)) {
                    problem(where + "." + method.getName()
                            + " inherits two values of @Default; declare it again with one of them");
                }
                return first == null ? other : one;
            });
        }
        return List.copyOf(byName.values());
    }

    private static boolean isOfObject(Method method) {
        try {
            Object.class.getMethod(method.getName(), method.getParameterTypes());
            return true;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    private Optional<BoundType.Component> component(
            String name,
            String where,
            Type type,
            AnnotatedElement annotated,
            Function<Object, @Nullable Object> accessor,
            boolean hasDefault,
            @Nullable Function<Object, @Nullable Object> byDefault) {
        if (++components == COMPONENTS_MAX + 1) {
            problem(where + " is one of more than " + COMPONENTS_MAX + " components of the type and those below");
        }
        ComponentReader part = part(type, where, hasDefault);
        if (part == null) {
            return Optional.empty();
        }
        Object declared = declared(annotated, part, where);
        if (PropertyNames.returnsValueClass(name) && !hasDefault) {
            problem(where + ": " + PropertyNames.VALUE_CLASS_ADVICE);
        } else if (!hasDefault && declared == null && !part.hasOwnDefault()) {
            problem(where + " needs a default: @Default, a constructor without arguments, or Optional");
        }
        return Optional.of(new BoundType.Component(name, name, part, accessor, declared, byDefault));
    }

    private @Nullable Object declared(AnnotatedElement annotated, ComponentReader part, String where) {
        Default text = annotated.getAnnotation(Default.class);
        if (text == null) {
            return null;
        }
        TypeDecoder<?> type = part.inline();
        if (type == null) {
            return problem(where + " has no text of its own, so it takes no @Default");
        }
        try {
            return type.decode(text.value());
        } catch (RuntimeException e) {
            return problem(where + " has a @Default that does not decode: " + BindingError.reason(e));
        }
    }

    /** @param isGiven whether its own components have defaults from an instance, where it is a record or interface itself */
    private @Nullable ComponentReader part(Type type, String where, boolean isGiven) {
        if (type instanceof Class<?> plain) {
            TypeDecoder<?> own = decoders.get(plain);
            if (own != null) {
                return new ComponentReader.Scalar(own);
            }
            return ScalarTypes.of(plain) == null
                    ? shape(plain, where, isGiven)
                    : new ComponentReader.Scalar(TypeDecoder.of(plain));
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            Type[] arguments = generic.getActualTypeArguments();
            ComponentReader last = part(arguments[arguments.length - 1], where, false);
            if (last == null) {
                return null;
            }
            TypeDecoder<?> scalar = last instanceof ComponentReader.Scalar ? last.inline() : null;
            if (raw == List.class) {
                return new ComponentReader.Indexed(last, false, scalar == null ? null : TypeDecoder.listOf(scalar));
            }
            if (raw == Set.class) {
                return new ComponentReader.Indexed(last, true, scalar == null ? null : TypeDecoder.setOf(scalar));
            }
            if (raw == Optional.class && !(last instanceof ComponentReader.Maybe)) {
                return new ComponentReader.Maybe(last, scalar == null ? null : TypeDecoder.optional(scalar));
            }
            if (raw == Map.class && part(arguments[0], where, false) instanceof ComponentReader.Scalar key) {
                TypeDecoder<?> inline = scalar == null ? null : TypeDecoder.mapOf(key.inline(), scalar);
                return new ComponentReader.Named(key.inline(), last, inline);
            }
        }
        return problem(where + " has a type that cannot be bound: " + type.getTypeName()
                + "; known are scalars, records, interfaces, and List, Set, Map and Optional of them");
    }

    /** A handle as a function; what it throws is the application's own. */
    static Function<Object, @Nullable Object> function(MethodHandle handle) {
        return argument -> unchecked(() -> handle.invoke(argument));
    }

    private static BoundType.Maker spread(MethodHandle constructor) {
        MethodHandle spread = constructor
                .asSpreader(Object[].class, constructor.type().parameterCount())
                .asType(java.lang.invoke.MethodType.methodType(Object.class, Object[].class));
        return arguments -> unchecked(() -> spread.invoke(arguments));
    }

    private interface Invocation {
        @Nullable
        Object invoke() throws Throwable;
    }

    /** Runs code of the application, and wraps only its checked exceptions. */
    private static @Nullable Object unchecked(Invocation invocation) {
        try {
            return invocation.invoke();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private <R> @Nullable R problem(String sentence) {
        problems.add(sentence);
        return null;
    }
}
