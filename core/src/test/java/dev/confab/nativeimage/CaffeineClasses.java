package dev.confab.nativeimage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the classes that Caffeine loads by name. They depend on a cache's options, so this repeats the calls that build each cache. */
final class CaffeineClasses {

    private static final String BUILDER = Type.getInternalName(Caffeine.class);

    private static final Map<Class<?>, Object> ARGUMENTS = Map.of(
            long.class, 1L,
            Executor.class, (Executor) Runnable::run,
            Weigher.class, (Weigher<Object, Object>) (key, value) -> 1);

    private CaffeineClasses() {}

    static void add(LibraryClass user, Metadata metadata) throws ReflectiveOperationException {
        if (!user.mentions(BUILDER)) {
            return;
        }
        Object result = null;
        for (MethodInsnNode call :
                user.calls().filter(each -> each.owner.equals(BUILDER)).toList()) {
            result = repeat(call, result);
            if (result instanceof Cache<?, ?> cache) {
                classesOf(cache)
                        .forEach(type ->
                                metadata.addType(user.name(), type.getName(), Metadata.FIELDS, Metadata.CONSTRUCTORS));
            }
        }
    }

    private static Object repeat(MethodInsnNode call, Object builder) throws ReflectiveOperationException {
        Method method = Stream.of(Caffeine.class.getMethods())
                .filter(each -> each.getName().equals(call.name)
                        && Type.getMethodDescriptor(each).equals(call.desc))
                .findFirst()
                .orElseThrow();
        return method.invoke(
                builder,
                Stream.of(method.getParameterTypes())
                        .map(type -> Objects.requireNonNull(ARGUMENTS.get(type), "add a " + type + " to ARGUMENTS"))
                        .toArray());
    }

    /** The generated classes of the cache and of its entries, whose names are all capitals. */
    private static Stream<Class<?>> classesOf(Cache<?, ?> cache) throws ReflectiveOperationException {
        Field entries = LibraryClass.load(Caffeine.class.getPackageName() + ".BoundedLocalCache")
                .getDeclaredField("nodeFactory");
        entries.setAccessible(true);
        return Stream.of(cache.asMap(), entries.get(cache.asMap()))
                .flatMap(part -> Stream.<Class<?>>iterate(
                        part.getClass(), type -> type.getSimpleName().matches("[A-Z]+"), Class::getSuperclass));
    }
}
