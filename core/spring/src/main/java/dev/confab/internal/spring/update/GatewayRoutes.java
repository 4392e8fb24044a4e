package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.BoundNames;
import dev.confab.internal.spring.source.PropertyReader;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/** The routes of Spring Cloud Gateway on WebFlux. Confined to one update at a time. */
final class GatewayRoutes implements RefreshableLibrary {

    /** Routes may also come from a service registry or a database, so a refresh is asynchronous. */
    private static final Duration REFRESH_MAX = Duration.ofSeconds(30);

    private static final Set<String> LIVE = Set.of("routes", "defaultfilters", "failonroutedefinitionerror");
    private static final String MIGRATOR =
            "org.springframework.boot.context.properties.migrator.PropertiesMigrationListener";

    private final ConfigurableApplicationContext context;
    private final Object properties;
    private final Set<Weighted> weighted;

    private record Weighted(String group, String route) {}

    GatewayRoutes(ConfigurableApplicationContext context, Object properties) {
        this.context = context;
        this.properties = properties;
        this.weighted = weightedRoutes();
    }

    /** Both Gateways got new prefixes in 4.3. With Boot's migrator they copy the keys of the old ones, once. */
    static Optional<PropertyReader> migratedKeys(BoundNames names) {
        ConfigurationPropertyName renamed = ConfigurationPropertyName.of("spring.cloud.gateway.server");
        return renamed.isParentOf(names.prefix())
                        && ClassUtils.isPresent(MIGRATOR, names.type().getClassLoader())
                ? Optional.of(now -> name -> renamed.getParent().isAncestorOf(name) && !renamed.isAncestorOf(name))
                : Optional.empty();
    }

    /** A native image has no hints for the reflection of a refresh. */
    @Override
    public boolean isLive(ConfigurationPropertyName path, boolean isSetAtStartAndNow) {
        return !NativeDetector.inNativeImage() && LIVE.contains(path.getElement(0, Form.UNIFORM));
    }

    /** Builds the routes on trial first: the Gateway logs a failed refresh with the value, which may be sealed. */
    @Override
    public void refresh() {
        Set<Weighted> now = weightedRoutes();
        weighted.addAll(now); // a trial registers weights too
        for (Object locator : context.getBeansOfType(type("route.RouteDefinitionRouteLocator"))
                .values()) {
            RefreshableLibrary.call(RefreshableLibrary.call(locator, "getRoutes"), "blockLast", REFRESH_MAX);
        }
        weighted.stream().filter(route -> !now.contains(route)).forEach(this::clearWeight);
        weighted.retainAll(now);
        publishAndWait();
    }

    @Override
    public void recover() {
        refresh();
    }

    private void publishAndWait() {
        Class<?> resultType = type("event.RefreshRoutesResultEvent");
        CompletableFuture<Object> result = new CompletableFuture<>();
        ApplicationListener<ApplicationEvent> listener = event -> {
            if (resultType.isInstance(event)) {
                result.complete(event);
            }
        };
        context.addApplicationListener(listener);
        try {
            context.publishEvent(create("event.RefreshRoutesEvent", this));
            boolean isCached = context.getBeanNamesForType(type("route.CachingRouteLocator")).length > 0;
            if (isCached
                    && RefreshableLibrary.call(result.get(REFRESH_MAX.toSeconds(), TimeUnit.SECONDS), "getThrowable")
                            instanceof Throwable failure) {
                throw new IllegalStateException(failure);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(e);
        } finally {
            context.removeApplicationListener(listener);
        }
    }

    /** The Gateway keeps the weight of a removed route, and would answer its share of the requests with 404. */
    private void clearWeight(Weighted gone) {
        context.publishEvent(create(
                "event.WeightDefinedEvent", this, create("support.WeightConfig", gone.group(), gone.route(), 0)));
    }

    private Set<Weighted> weightedRoutes() {
        Set<Weighted> all = new HashSet<>();
        for (Object route : list(properties, "getRoutes")) {
            boolean isOff = ClassUtils.hasMethod(route.getClass(), "isEnabled")
                    && Objects.equals(RefreshableLibrary.call(route, "isEnabled"), false);
            for (Object predicate : list(route, "getPredicates")) {
                if (!isOff
                        && "Weight".equals(RefreshableLibrary.call(predicate, "getName"))
                        && RefreshableLibrary.call(predicate, "getArgs") instanceof Map<?, ?> arguments) {
                    Object group = arguments.get(arguments.containsKey("weight.group") ? "weight.group" : "_genkey_0");
                    all.add(new Weighted(
                            String.valueOf(group), String.valueOf(RefreshableLibrary.call(route, "getId"))));
                }
            }
        }
        return all;
    }

    private static List<?> list(Object owner, String getter) {
        return RefreshableLibrary.call(owner, getter) instanceof List<?> list ? list : List.of();
    }

    private Object create(String name, Object... arguments) {
        Constructor<?> constructor = Stream.of(type(name).getConstructors())
                .filter(each -> each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        return BeanUtils.instantiateClass(constructor, arguments);
    }

    private Class<?> type(String name) {
        return ClassUtils.resolveClassName(GATEWAY + name, context.getClassLoader());
    }
}
