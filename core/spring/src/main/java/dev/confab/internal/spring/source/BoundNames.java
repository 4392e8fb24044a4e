package dev.confab.internal.spring.source;

import java.beans.Introspector;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The properties that a {@code @ConfigurationProperties} type has, whether they are set or not. Thread-safe. */
public final class BoundNames implements PropertyReader {

    private static final ResolvableType ANY = ResolvableType.forClass(Object.class);

    private final ConfigurationProperties annotation;
    private final ConfigurationPropertyName prefix;
    private final Class<?> type;
    private final Map<ResolvableType, Map<ConfigurationPropertyName, ResolvableType>> members =
            new ConcurrentHashMap<>();

    public BoundNames(ConfigurationProperties annotation, Class<?> type) {
        this.annotation = annotation;
        this.prefix = ChangedProperties.nameOf(annotation.prefix());
        this.type = type;
    }

    /** Of a type that has the annotation itself. */
    public static BoundNames of(Class<?> type) {
        return new BoundNames(
                MergedAnnotations.from(type).get(ConfigurationProperties.class).synthesize(), type);
    }

    public ConfigurationPropertyName prefix() {
        return prefix;
    }

    public Class<?> type() {
        return type;
    }

    @Override
    public Predicate<ConfigurationPropertyName> reads(PropertySnapshot properties) {
        return name -> typeOf(name) != null || (!annotation.ignoreUnknownFields() && prefix.isAncestorOf(name));
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return changed.isTouched(prefix) && PropertyReader.super.isTouchedBy(changed);
    }

    /** Whether a start fails if that property is not a text that Spring converts to its type: a number, a flag or a constant. */
    public boolean isPlain(ConfigurationPropertyName name) {
        ResolvableType found = typeOf(name);
        return found != null
                && !annotation.ignoreInvalidFields()
                && (found.toClass().isEnum() || ClassUtils.isPrimitiveOrWrapper(found.toClass()));
    }

    /** Returns null if it has no such property. */
    @Nullable
    public ResolvableType typeOf(ConfigurationPropertyName name) {
        if (!prefix.isAncestorOf(name)) {
            return null;
        }
        ResolvableType at = ResolvableType.forClass(type);
        for (int i = prefix.getNumberOfElements(); at != null && i < name.getNumberOfElements(); i++) {
            Class<?> raw = at.toClass();
            if (Map.class.isAssignableFrom(raw)) {
                at = at.asMap().getGeneric(1);
                if (BeanUtils.isSimpleValueType(at.toClass())) {
                    return at; // the rest of the name is its key, dots included
                }
            } else if (raw.isArray() || Collection.class.isAssignableFrom(raw)) {
                at = raw.isArray() ? at.getComponentType() : at.asCollection().getGeneric();
            } else {
                at = member(at, name.chop(i + 1).subName(i));
            }
        }
        return at;
    }

    /** Returns the name by which Spring Boot asks for that property, with dashes between the words of each member. */
    Optional<ConfigurationPropertyName> spellingOf(ConfigurationPropertyName name) {
        if (typeOf(name) == null) {
            return Optional.empty();
        }
        ConfigurationPropertyName spelling = prefix;
        ResolvableType owner = ResolvableType.forClass(type);
        for (int i = prefix.getNumberOfElements(); i < name.getNumberOfElements(); i++) {
            ConfigurationPropertyName element = name.chop(i + 1).subName(i);
            spelling = spelling.append(members.getOrDefault(owner, Map.of()).keySet().stream()
                    .filter(element::equals)
                    .findFirst()
                    .map(member -> member.getLastElement(ConfigurationPropertyName.Form.ORIGINAL))
                    .map(member -> ChangedProperties.nameOf(DataObjectPropertyName.toDashedForm(member)))
                    .orElse(element));
            owner = Objects.requireNonNullElse(typeOf(name.chop(i + 1)), ANY);
        }
        return Optional.of(spelling);
    }

    /** The instance of an abstract type has more properties than that. */
    private @Nullable ResolvableType member(ResolvableType owner, ConfigurationPropertyName element) {
        Class<?> raw = owner.toClass();
        if (BeanUtils.isSimpleValueType(raw)) {
            return null;
        }
        boolean isOpen = raw == Object.class || Modifier.isAbstract(raw.getModifiers());
        try {
            ResolvableType found =
                    members.computeIfAbsent(owner, BoundNames::membersOf).get(element);
            return found == null && isOpen ? ANY : found;
        } catch (RuntimeException | LinkageError e) { // it names a class that the application lacks
            return ANY;
        }
    }

    private static Map<ConfigurationPropertyName, ResolvableType> membersOf(ResolvableType owner) {
        Class<?> raw = owner.toClass();
        Map<ConfigurationPropertyName, ResolvableType> members = new HashMap<>();
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(raw, BoundNames::isAccessor)) {
            Field field = ReflectionUtils.findField(
                    raw, Introspector.decapitalize(method.getName().substring(3)));
            ConfigurationPropertyName name = name(
                    field == null ? null : field.getAnnotation(Name.class),
                    method.getName().substring(3));
            if (method.getParameterCount() == 1) {
                members.put(name, ResolvableType.forType(method.getGenericParameterTypes()[0], owner));
            } else if (!BeanUtils.isSimpleValueType(method.getReturnType())) { // bound in place
                members.putIfAbsent(name, ResolvableType.forType(method.getGenericReturnType(), owner));
            }
        }
        Constructor<?> constructor = BindConstructorProvider.DEFAULT.getBindConstructor(raw, true);
        String[] names =
                constructor == null ? null : new DefaultParameterNameDiscoverer().getParameterNames(constructor);
        for (int i = 0; constructor != null && names != null && i < names.length; i++) {
            Parameter parameter = constructor.getParameters()[i];
            members.put(
                    name(parameter.getAnnotation(Name.class), String.valueOf(names[i])),
                    ResolvableType.forType(parameter.getParameterizedType(), owner));
        }
        return members;
    }

    private static boolean isAccessor(Method method) {
        String name = method.getName();
        return (method.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED | Modifier.STATIC)) == 0
                && !method.isBridge()
                && (name.startsWith("get")
                        ? method.getParameterCount() == 0
                        : name.startsWith("set") && method.getParameterCount() == 1);
    }

    private static ConfigurationPropertyName name(@Nullable Name given, String declared) {
        return ChangedProperties.nameOf(given == null ? declared : given.value());
    }

    /** As in {@code HttpProperties (app.http)}. */
    @Override
    public String toString() {
        return type.getSimpleName() + " (" + prefix + ")";
    }
}
