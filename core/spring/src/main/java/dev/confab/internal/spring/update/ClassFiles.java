package dev.confab.internal.spring.update;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.aot.hint.AbstractTypeReference;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeReference;
import org.springframework.asm.Type;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Loads classes and caches their bytecode. During a build, {@link #register} adds all that was loaded to the native image. Not thread-safe.
 */
final class ClassFiles {

    private final Map<Class<?>, Map<String, MethodBody>> bodies = new HashMap<>();

    /** A build registers the files of its keys too, so that the image gets the same answers. */
    private final Map<Class<?>, Boolean> isMissingByType = new HashMap<>();

    private final Set<Class<?>> loaded = new HashSet<>();

    /** As {@link MethodBody#allOf}. */
    Map<String, MethodBody> methodsOf(Class<?> type) {
        return bodies.computeIfAbsent(type, MethodBody::allOf);
    }

    /** Whether this is a native image that lacks the class file. False for generated classes, which have none on the JVM either. */
    boolean isMissingFromImage(Class<?> type) {
        return isMissingByType.computeIfAbsent(
                type,
                first -> NativeDetector.inNativeImage()
                        && !(type.isSynthetic() || type.isArray() || Proxy.isProxyClass(type))
                        && type.getResource(ClassUtils.getClassFileName(type)) == null);
    }

    /** Does not initialize it. Empty for an optional class that the application lacks, and for one that is missing from a native image. */
    Optional<Class<?>> find(Type type, Class<?> user) {
        try {
            Class<?> found = ClassUtils.forName(type.getClassName(), user.getClassLoader());
            loaded.add(found);
            return Optional.of(found);
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    void register(RuntimeHints hints) {
        Set<Class<?>> needed = new HashSet<>(bodies.keySet());
        needed.addAll(isMissingByType.keySet());
        needed.stream()
                .filter(type -> !type.isHidden())
                .forEach(type -> hints.resources()
                        .registerPattern(ClassUtils.convertClassNameToResourcePath(type.getName()) + ".class"));
        Stream.concat(needed.stream().flatMap(CallGraph::supertypes), loaded.stream())
                .filter(type -> !type.isPrimitive() && !type.isHidden())
                .forEach(type -> BeanReads.ifLoadable(() -> hints.reflection()
                        .registerType(
                                type.getCanonicalName() == null
                                        ? new BinaryNameReference(type)
                                        : TypeReference.of(type))));
    }

    /** Spring's own references refuse a class without a canonical name. */
    private static final class BinaryNameReference extends AbstractTypeReference {

        BinaryNameReference(Class<?> type) {
            super(type.getPackageName(), StringUtils.unqualify(type.getName()), null);
        }

        @Override
        public String getCanonicalName() {
            return getName();
        }

        @Override
        protected boolean isPrimitive() {
            return false;
        }
    }
}
