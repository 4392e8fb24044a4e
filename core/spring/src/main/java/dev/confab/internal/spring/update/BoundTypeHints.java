package dev.confab.internal.spring.update;

import dev.confab.ConfigView;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.asm.Type;
import org.springframework.core.ResolvableType;

/** Registers for a native image the records and interfaces that beans pass to {@link ConfigView#bind}. Used for one build. */
final class BoundTypeHints {

    private final RuntimeHints hints;
    private final Set<Class<?>> registered = new HashSet<>();

    /** Its own, so that these files stay out of the image. */
    private final ClassFiles files = new ClassFiles();

    BoundTypeHints(RuntimeHints hints) {
        this.hints = hints;
    }

    /** Registers every record and interface named in a method that calls {@code bind}. That may be more than the argument. */
    void addBoundBy(Class<?> bean) {
        CallGraph.supertypes(bean)
                .filter(type -> !CallGraph.isFramework(type))
                .flatMap(type -> files.methodsOf(type).values().stream())
                .filter(body -> body.calls.stream().anyMatch(call -> isBind(call, bean)))
                .flatMap(BoundTypeHints::namedIn)
                .flatMap(type -> files.find(type, bean).stream())
                .forEach(type -> BeanReads.ifLoadable(() -> add(ResolvableType.forClass(type))));
    }

    private boolean isBind(MethodBody.Call call, Class<?> user) {
        return call.name().equals("bind")
                && files.find(call.owner(), user)
                        .filter(ConfigView.class::isAssignableFrom)
                        .isPresent();
    }

    private static Stream<Type> namedIn(MethodBody body) {
        return Stream.concat(
                body.types.stream(),
                body.calls.stream()
                        .map(call ->
                                call.name().equals("<init>") ? call.owner() : Type.getReturnType(call.descriptor())));
    }

    private void add(ResolvableType part) {
        Class<?> type = part.toClass();
        if (CallGraph.isFramework(type)) {
            if (!part.hasUnresolvableGenerics()) {
                Stream.of(part.getGenerics()).forEach(this::add);
            }
        } else if (canRegister(type) && registered.add(type)) {
            hints.reflection()
                    .registerType(
                            type, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS, MemberCategory.INVOKE_PUBLIC_METHODS);
            if (type.isInterface()) {
                addInterface(type);
            }
            gettersOf(type).forEach(getter -> add(ResolvableType.forMethodReturnType(getter)));
        }
    }

    /** Kotlin may put the bodies of default methods into a nested class. */
    private void addInterface(Class<?> type) {
        hints.proxies().registerJdkProxy(type);
        CallGraph.supertypes(type)
                .forEach(above -> hints.reflection()
                        .registerTypeIfPresent(
                                above.getClassLoader(),
                                above.getName() + "$DefaultImpls",
                                MemberCategory.INVOKE_PUBLIC_METHODS));
    }

    /** Spring cannot register a local class, which has no canonical name. */
    private static boolean canRegister(Class<?> type) {
        return (type.isRecord() || type.isInterface())
                && !type.isSealed()
                && type.getTypeParameters().length == 0
                && type.getCanonicalName() != null;
    }

    private static Stream<Method> gettersOf(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor)
                : Stream.of(type.getMethods())
                        .filter(method -> method.getParameterCount() == 0 && !Modifier.isStatic(method.getModifiers()));
    }
}
