package dev.confab.internal.spring.update;

import dev.confab.internal.spring.rebind.ObjectState;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.asm.Type;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;

/**
 * Finds out from bytecode what some methods use, without running them. Follows their calls into beans, and into other classes that hold or
 * are passed a bean; never into the JDK or Spring. Caches class files, so it is not kept for long. Not thread-safe.
 */
final class CallGraph {

    /** How many methods one search visits, the nearest first. */
    private static final int METHODS_MAX = 2_000;

    private final Map<Class<?>, Set<Class<?>>> beansBySupertype = new HashMap<>();
    private final Map<Class<?>, Map<String, MethodBody>> bodies = new HashMap<>();
    private final Map<Visit, Step> steps = new HashMap<>();

    /**
     * What the visited methods use.
     *
     * @param reads the names of fields, by the class of the object that has them
     * @param writes the names of fields
     * @param called the types of which a method is called
     * @param texts the string constants
     */
    record Uses(Map<Class<?>, Set<String>> reads, Set<String> writes, Set<Class<?>> called, Set<String> texts) {
        Uses() {
            this(new HashMap<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
        }

        void add(Uses more) {
            more.reads.forEach((owner, names) ->
                    reads.computeIfAbsent(owner, first -> new HashSet<>()).addAll(names));
            writes.addAll(more.writes);
            called.addAll(more.called);
            texts.addAll(more.texts);
        }
    }

    /** What one visit uses itself, and what it calls. Many beans reach the same methods. */
    private record Step(Uses uses, Set<Visit> next) {}

    /** A method that {@code owner} declares or inherits, run on an instance of {@code self}. */
    private record Visit(Class<?> self, Class<?> owner, String signature) {}

    CallGraph(Collection<Class<?>> beanTypes) {
        for (Class<?> type : beanTypes) {
            hierarchy(type)
                    .forEach(above -> beansBySupertype
                            .computeIfAbsent(above, first -> new HashSet<>())
                            .add(type));
        }
    }

    static boolean isFramework(Class<?> type) {
        return type.getClassLoader() == null
                || type.getName().startsWith("java.")
                || (type.getName().startsWith("org.springframework.")
                        && !type.getName().startsWith("org.springframework.samples."));
    }

    /** What these methods use if they run for a bean of that type. */
    Uses from(Class<?> type, Stream<? extends Executable> methods) {
        Uses uses = new Uses();
        Deque<Visit> open = new ArrayDeque<>();
        methods.forEach(method -> open.add(new Visit(
                narrowed(method.getDeclaringClass(), type), method.getDeclaringClass(), MethodBody.signature(method))));
        Set<Visit> seen = new HashSet<>();
        while (!open.isEmpty() && seen.size() < METHODS_MAX) {
            Visit visit = open.remove();
            if (seen.add(visit)) {
                Step step = steps.computeIfAbsent(visit, this::stepOf);
                uses.add(step.uses());
                open.addAll(step.next());
            }
        }
        return uses;
    }

    private Step stepOf(Visit visit) {
        Step step = new Step(new Uses(), new LinkedHashSet<>());
        bodyOf(visit).ifPresent(body -> add(visit.self(), body, step.uses(), step.next()));
        return step;
    }

    private void add(Class<?> self, MethodBody body, Uses uses, Set<Visit> open) {
        uses.writes().addAll(body.writes);
        uses.texts().addAll(body.texts);
        body.reads.forEach(field -> uses.reads()
                .computeIfAbsent(narrowed(load(field.owner(), self), self), first -> new HashSet<>())
                .add(field.name()));
        for (MethodBody.Call call : body.calls) {
            Class<?> owner = load(call.owner(), self);
            String signature = call.name() + call.descriptor();
            uses.called().add(owner);
            if (isFramework(owner)) {
                continue;
            }
            if (owner.isAssignableFrom(self)) {
                open.add(new Visit(self, call.isVirtual() ? self : owner, signature));
            } else if (beansBySupertype.containsKey(owner)) {
                beansBySupertype
                        .get(owner)
                        .forEach(bean -> open.add(new Visit(bean, call.isVirtual() ? bean : owner, signature)));
            } else if (reachesBean(owner, call)) {
                open.add(new Visit(owner, owner, signature));
            }
        }
    }

    private boolean reachesBean(Class<?> owner, MethodBody.Call call) {
        try {
            return Stream.<Class<?>>concat(
                            Stream.of(Type.getArgumentTypes(call.descriptor())).map(type -> load(type, owner)),
                            ObjectState.fieldsOf(owner).stream().map(Field::getType))
                    .anyMatch(type ->
                            beansBySupertype.containsKey(type) || PropertyResolver.class.isAssignableFrom(type));
        } catch (IllegalStateException | LinkageError e) { // a field has an optional class
            return true;
        }
    }

    private Optional<MethodBody> bodyOf(Visit visit) {
        return hierarchy(visit.owner())
                .map(type -> bodies.computeIfAbsent(type, MethodBody::allOf).get(visit.signature()))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static Stream<Class<?>> hierarchy(Class<?> type) {
        return supertypes(type).filter(each -> !isFramework(each));
    }

    /** The type itself, its superclasses, then all their interfaces. */
    static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(CallGraph::supertypes));
    }

    private static Class<?> narrowed(Class<?> declared, Class<?> self) {
        return declared.isAssignableFrom(self) ? self : declared;
    }

    /** Does not initialize it. Returns {@code void} for an optional class that the application lacks. */
    private static Class<?> load(Type type, Class<?> user) {
        try {
            return ClassUtils.forName(type.getClassName(), user.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            return void.class;
        }
    }
}
