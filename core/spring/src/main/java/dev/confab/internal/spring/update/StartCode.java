package dev.confab.internal.spring.update;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Finds the methods of a bean that run once, at the start. */
final class StartCode {

    /** The interfaces and base classes that Spring calls while it starts. */
    private static final Pattern CALLBACK = Pattern.compile(
            "org\\.springframework\\..*(InitializingBean|InitializingSingleton|FactoryBean|Aware|Lifecycle|Runner|Configurer|Customizer"
                    + "|Initializer|BeanPostProcessor|Configuration|ConfigurationSupport)");

    /** What a web server passes to filters, servlets and listeners when it starts. */
    private static final Pattern WEB_START = Pattern.compile(
            "jakarta\\.servlet\\.(FilterConfig|ServletConfig|ServletContextEvent)|.*WebServerInitializedEvent");

    private StartCode() {}

    static Stream<Executable> of(Class<?> type, RootBeanDefinition definition) {
        Method factory = definition.getResolvedFactoryMethod();
        Set<String> callbacks = callbacksOf(type);
        return Stream.concat(
                factory != null ? Stream.of(factory) : Stream.of(type.getDeclaredConstructors()),
                Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                        .filter(method -> isInit(method, definition)
                                || isInjectedOnce(method)
                                || callbacks.contains(method.getName())
                                || isStartListener(method)));
    }

    /** Spring lists a private {@code @PostConstruct} method by its qualified name. */
    private static boolean isInit(Method method, RootBeanDefinition definition) {
        return Stream.concat(
                        definition.getExternallyManagedInitMethods().stream(),
                        Stream.ofNullable(definition.getInitMethodNames()).flatMap(Arrays::stream))
                .anyMatch(name -> StringUtils.unqualify(name).equals(method.getName()));
    }

    private static boolean isInjectedOnce(Method method) {
        return BeanReads.isInjected(method) && !method.isAnnotationPresent(Value.class);
    }

    private static Set<String> callbacksOf(Class<?> type) {
        return CallGraph.supertypes(type)
                .filter(above -> CallGraph.isFramework(above)
                        && CALLBACK.matcher(above.getName()).matches())
                .flatMap(above -> Stream.of(above.getDeclaredMethods()))
                .map(Method::getName)
                .collect(Collectors.toSet());
    }

    private static boolean isStartListener(Method method) {
        EventListener listener = AnnotatedElementUtils.getMergedAnnotation(method, EventListener.class);
        return Stream.concat(
                        Stream.of(method.getParameterTypes()),
                        listener == null ? Stream.empty() : Stream.of(listener.classes()))
                .anyMatch(event -> event == ContextRefreshedEvent.class
                        || SpringApplicationEvent.class.isAssignableFrom(event)
                        || WEB_START.matcher(event.getName()).matches());
    }
}
