package dev.confab.internal.settings;

import dev.confab.internal.text.NativeImage;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers the methods of an interface with values that were bound, and with what its own default methods made of them where there are
 * none: these are asked once, when it is made, so that no reader sees one fail. Immutable; equal for one interface and equal values.
 */
final class InterfaceProxy implements InvocationHandler {

    private final Class<?> type;
    private final Map<String, MethodHandle> defaults;
    private final Map<String, Object> bound;
    private final Map<String, Object> values;

    private InterfaceProxy(
            Class<?> type, Map<String, MethodHandle> defaults, Map<String, Object> bound, Map<String, Object> values) {
        this.type = type;
        this.defaults = defaults;
        this.bound = bound;
        this.values = values;
    }

    /** Makes instances out of the values of those methods, in that order; null where the default method answers. */
    record Maker(Class<?> type, List<String> names, Map<String, MethodHandle> defaults) implements BoundType.Maker {

        @Override
        public Object make(@Nullable Object[] values) {
            Map<String, Object> bound = bound(values);
            Object draft = proxy(bound, bound);
            Map<String, Object> all = new TreeMap<>(bound);
            for (String name : names) {
                if (!bound.containsKey(name)) {
                    Object value = byDefault(name).apply(draft);
                    if (value == null) {
                        throw new IllegalArgumentException("the default method " + name + " returned null");
                    }
                    all.put(name, value);
                }
            }
            return proxy(bound, all);
        }

        @Override
        public Object draft(@Nullable Object[] values) {
            Map<String, Object> bound = bound(values);
            return proxy(bound, bound);
        }

        /** The default method of that name, without parameters. */
        Function<Object, @Nullable Object> byDefault(String name) {
            return TypeReader.function(defaults.get(signature(name)));
        }

        private Map<String, Object> bound(@Nullable Object[] values) {
            Map<String, Object> bound = new TreeMap<>();
            for (int i = 0; i < values.length; i++) {
                Object value = values[i];
                if (value != null) {
                    bound.put(names.get(i), value);
                }
            }
            return bound;
        }

        private Object proxy(Map<String, Object> bound, Map<String, Object> values) {
            return Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    new InterfaceProxy(type, defaults, Map.copyOf(bound), Map.copyOf(values)));
        }
    }

    /** Throws GraalVM's error if the interface is not registered. It creates a proxy, because getMethods() would silently return nothing. */
    static void requireRegistered(Class<?> type) {
        if (NativeImage.isRunning()) {
            new Maker(type, List.of(), Map.of()).draft(new Object[0]);
        }
    }

    static Maker maker(Class<?> type, List<String> names) throws IllegalAccessException {
        Map<String, MethodHandle> defaults = new HashMap<>();
        for (Method method : type.getMethods()) {
            if (method.isBridge() && method.getParameterCount() == 0) {
                continue; // it has the name of the method that it calls
            }
            if (method.isDefault()) {
                Class<?> owner = method.getDeclaringClass();
                defaults.put(signature(method), lookupIn(owner).unreflectSpecial(method, owner));
            } else {
                Method body = kotlinBody(method);
                if (body != null) {
                    defaults.put(
                            signature(method),
                            lookupIn(body.getDeclaringClass()).unreflect(body));
                }
            }
        }
        return new Maker(type, List.copyOf(names), Map.copyOf(defaults));
    }

    /** Whether the interface implements that method itself. */
    static boolean hasBody(Method method) {
        return method.isDefault() || kotlinBody(method) != null;
    }

    /** With {@code -jvm-default=disable}, the default before Kotlin 2.2, a body is a static method that takes the instance first. */
    private static @Nullable Method kotlinBody(Method method) {
        Class<?> owner = method.getDeclaringClass();
        Class<?>[] parameters = Stream.concat(Stream.of(owner), Arrays.stream(method.getParameterTypes()))
                .toArray(Class<?>[]::new);
        try {
            return Class.forName(owner.getName() + "$DefaultImpls", false, owner.getClassLoader())
                    .getMethod(method.getName(), parameters);
        } catch (ClassNotFoundException | NoSuchMethodException e) {
            return null;
        }
    }

    /** A named module does not read the application's unless it asks to. */
    private static MethodHandles.Lookup lookupIn(Class<?> type) throws IllegalAccessException {
        InterfaceProxy.class.getModule().addReads(type.getModule());
        return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
    }

    /** What that method was given on an instance; null where it is one of ours on which its default answers. */
    static @Nullable Object valueOf(Object instance, Method method) throws Throwable {
        return Proxy.isProxyClass(instance.getClass())
                        && Proxy.getInvocationHandler(instance) instanceof InterfaceProxy own
                ? own.bound.get(method.getName())
                : lookupIn(method.getDeclaringClass()).unreflect(method).invoke(instance);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return switch (method.getName()) {
                case "equals" -> arguments != null && isEqual(arguments[0]);
                case "hashCode" -> values.hashCode();
                default -> type.getSimpleName() + new TreeMap<>(values).keySet();
            };
        }
        Object value = method.getParameterCount() == 0 ? values.get(method.getName()) : null;
        MethodHandle byDefault = defaults.get(signature(method));
        if (value != null || byDefault == null) {
            return value;
        }
        return arguments == null
                ? byDefault.invoke(proxy)
                : byDefault.bindTo(proxy).invokeWithArguments(arguments);
    }

    private static String signature(Method method) {
        return signature(method.getName(), method.getParameterTypes());
    }

    private static String signature(String name, Class<?>... parameters) {
        return name + Arrays.toString(parameters);
    }

    private boolean isEqual(@Nullable Object other) {
        return other != null
                && Proxy.isProxyClass(other.getClass())
                && Proxy.getInvocationHandler(other) instanceof InterfaceProxy that
                && type == that.type
                && values.equals(that.values);
    }
}
