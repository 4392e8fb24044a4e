package dev.confab.internal.spring.update;

import dev.confab.internal.spring.rebind.PropertiesDefinition;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A library that builds objects from a properties bean, and can build some of them again. It is called by reflection, so that it is no
 * dependency. Nothing here publishes Spring Cloud's general refresh events: {@code EnvironmentChangeEvent} binds rejected values, and
 * Eureka deregisters the instance at each {@code RefreshScopeRefreshedEvent}.
 */
public interface RefreshableLibrary {

    String GATEWAY = "org.springframework.cloud.gateway.";
    String FEIGN = "org.springframework.cloud.openfeign.";
    String RESILIENCE4J = "io.github.resilience4j.";

    /** Returns null unless that is the properties bean of such a library. */
    static @Nullable RefreshableLibrary of(PropertiesDefinition definition, Object bean) {
        String type = definition.type().getName();
        if (type.equals(GATEWAY + "config.GatewayProperties")) {
            return new GatewayRoutes(definition.context(), bean);
        }
        return ScopedLibrary.of(definition);
    }

    /**
     * Whether a refresh applies that property. Thread-safe.
     *
     * @param path its name without the prefix of the properties bean
     * @param isSetAtStartAndNow whether it had a value at the start and has one now
     */
    boolean isLive(ConfigurationPropertyName path, boolean isSetAtStartAndNow);

    /** Builds its objects from the present properties, and returns when they are in use. Throws if it cannot. */
    void refresh();

    /** Undoes what a failed refresh has changed. The old properties are back by then. */
    void recover();

    /** Whether its refresh replaces that bean of the refresh scope. Thread-safe. */
    default boolean replaces(String beanName) {
        return false;
    }

    /** Calls a public method whose parameters have exactly the classes of these arguments. */
    static @Nullable Object call(@Nullable Object target, String name, Object... arguments) {
        Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        Method method = ClassUtils.getMethod(Objects.requireNonNull(target).getClass(), name, types);
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, target, arguments);
    }
}
