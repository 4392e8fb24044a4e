package dev.confab.internal.spring.update;

import dev.confab.internal.spring.rebind.PropertiesDefinition;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * A library that keeps what it builds in the refresh scope: the routes of the MVC Gateway, the URLs and options of Feign clients, or a
 * registry of Resilience4j. Each does so only in some configurations. Confined to one update at a time.
 */
final class ScopedLibrary implements RefreshableLibrary {

    private static final Set<String> ROUTES = Set.of("routes", "routesmap");
    private static final Set<String> REGISTRY = Set.of("instances", "backends", "configs", "tags");
    private static final Set<String> FEIGN_OPTIONS = Set.of("connecttimeout", "readtimeout", "followredirects");

    private final PropertiesDefinition properties;
    private final ConfigurableListableBeanFactory beans;
    private final List<String> names;
    private final BiPredicate<ConfigurationPropertyName, Boolean> isLive;
    private boolean isPartlyReplaced;

    private ScopedLibrary(
            PropertiesDefinition properties,
            Predicate<RootBeanDefinition> isOwn,
            BiPredicate<ConfigurationPropertyName, Boolean> isLive) {
        this.properties = properties;
        this.beans = properties.context().getBeanFactory();
        this.isLive = isLive;
        this.names = Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> RefreshScopeBean.isOne(beans, name) && isOwn.test(definition(name)))
                .toList();
    }

    static @Nullable RefreshableLibrary of(PropertiesDefinition properties) {
        String type = properties.type().getName();
        if (type.equals(GATEWAY + "server.mvc.config.GatewayMvcProperties")) {
            return new ScopedLibrary(properties, bean -> isIn(GATEWAY, bean), below(ROUTES));
        }
        if (type.equals(FEIGN + "FeignClientProperties")) {
            return new ScopedLibrary(properties, bean -> isIn(FEIGN, bean), ScopedLibrary::isLiveInFeign);
        }
        return type.startsWith(RESILIENCE4J)
                ? new ScopedLibrary(properties, bean -> isRegistryOf(properties.type(), bean), below(REGISTRY))
                : null;
    }

    @Override
    public boolean isLive(ConfigurationPropertyName path, boolean isSetAtStartAndNow) {
        return !names.isEmpty() && isLive.test(path, isSetAtStartAndNow);
    }

    @Override
    public boolean replaces(String beanName) {
        return names.contains(beanName);
    }

    /** Builds each bean on trial first: once the old instance is destroyed, requests fail until there is a new one. */
    @Override
    public void refresh() {
        if (properties.type().getName().startsWith(RESILIENCE4J)) {
            dropInheritedValues();
        }
        List<String> usable =
                names.stream().filter(name -> isUsable(trial(name))).toList();
        isPartlyReplaced = true;
        for (String name : usable) {
            beans.destroyScopedBean(name);
            beans.getBean(name);
        }
        isPartlyReplaced = false;
    }

    @Override
    public void recover() {
        if (isPartlyReplaced) {
            refresh();
        }
    }

    /** Resilience4j writes some values of a base configuration into the properties of its instances, where they would hide new ones. */
    @SuppressWarnings("unchecked")
    private void dropInheritedValues() {
        Object live = beans.getBean(properties.beanName());
        Object fresh = properties.bind(properties.instantiate());
        for (String getter : List.of("getInstances", "getConfigs")) {
            if (RefreshableLibrary.call(live, getter) instanceof Map<?, ?> old
                    && RefreshableLibrary.call(fresh, getter) instanceof Map<?, ?> bound) {
                ((Map<Object, Object>) old).putAll(bound);
            }
        }
    }

    /** Spring has no public method that makes a bean from a definition outside its scope. */
    private @Nullable Object trial(String name) {
        RootBeanDefinition prototype = definition(name).cloneBeanDefinition();
        prototype.setScope(BeanDefinition.SCOPE_PROTOTYPE);
        Method create = Objects.requireNonNull(ReflectionUtils.findMethod(
                AbstractBeanFactory.class, "createBean", String.class, RootBeanDefinition.class, Object[].class));
        ReflectionUtils.makeAccessible(create);
        Object bean = Objects.requireNonNull(ReflectionUtils.invokeMethod(create, beans, name, prototype, null));
        try {
            return bean instanceof FactoryBean ? RefreshableLibrary.call(bean, "getObject") : bean;
        } finally {
            beans.destroyBean(name, bean);
        }
    }

    private RootBeanDefinition definition(String name) {
        return (RootBeanDefinition) beans.getMergedBeanDefinition(name);
    }

    /**
     * A Feign client whose URL is removed would send its requests to "null", so it keeps the last one. Throws for values that Feign accepts
     * and its HTTP clients refuse at each request.
     */
    private static boolean isUsable(@Nullable Object bean) {
        String type = bean == null ? "" : bean.getClass().getName();
        if (type.equals("feign.Request$Options")) {
            for (String timeout : List.of("connectTimeoutMillis", "readTimeoutMillis")) {
                Assert.isTrue(
                        RefreshableLibrary.call(bean, timeout) instanceof Integer millis && millis >= 0,
                        "negative timeout");
            }
        } else if (type.equals(FEIGN + "RefreshableUrl")) {
            if (!(RefreshableLibrary.call(bean, "getUrl") instanceof String text)) {
                return false;
            }
            URI url = URI.create(text);
            Assert.isTrue(url.getAuthority() != null && url.getPort() <= 65_535, "invalid host or port");
        }
        return true;
    }

    /** A client chooses between a URL and the load balancer once. */
    private static boolean isLiveInFeign(ConfigurationPropertyName path, boolean isSetAtStartAndNow) {
        String last = path.getLastElement(Form.UNIFORM);
        return path.getNumberOfElements() == 3
                && (FEIGN_OPTIONS.contains(last) || (last.equals("url") && isSetAtStartAndNow));
    }

    private static BiPredicate<ConfigurationPropertyName, Boolean> below(Set<String> live) {
        return (path, isSetAtStartAndNow) -> live.contains(path.getElement(0, Form.UNIFORM));
    }

    private static boolean isIn(String library, RootBeanDefinition bean) {
        return String.valueOf(bean.getBeanClassName()).startsWith(library);
    }

    /** Matches by name, {@code RetryRegistry} to {@code RetryProperties}, because not every factory method takes the properties. */
    private static boolean isRegistryOf(Class<?> properties, RootBeanDefinition bean) {
        Method factory = bean.getResolvedFactoryMethod();
        return factory != null
                && factory.getReturnType().getName().startsWith(RESILIENCE4J)
                && factory.getReturnType()
                        .getSimpleName()
                        .equals(properties.getSimpleName().replace("Properties", "Registry"));
    }
}
