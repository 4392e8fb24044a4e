package dev.confab.internal.spring.update;

import dev.confab.spring.Live;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.core.ResolvableType;

/**
 * Gives each injection point the {@link Live} that it asks for. These are no beans: a library that collects all beans of type
 * {@code Supplier}, as Spring Cloud Function does, must not find them. If the application has such a bean, that one is injected.
 * A {@code @Value} gets its marks here, and passes the {@link SecretValueCheck}.
 */
final class LiveInjection extends ContextAnnotationAutowireCandidateResolver {

    private final ListableBeanFactory beans;
    private final LiveInstances instances;
    private final SecretValueCheck secrets;
    private final UnaryOperator<String> marker;

    LiveInjection(
            ListableBeanFactory beans,
            LiveInstances instances,
            SecretValueCheck secrets,
            UnaryOperator<String> marker) {
        this.marker = marker;
        this.secrets = secrets;
        this.beans = beans;
        this.instances = instances;
    }

    @Override
    public @Nullable Object getSuggestedValue(DependencyDescriptor descriptor) {
        Object suggested = super.getSuggestedValue(descriptor);
        if (suggested instanceof String text) {
            String marked = marker.apply(text);
            secrets.check(text, marked, descriptor);
            return marked;
        }
        return suggested == null && descriptor.getDependencyType() == Live.class
                ? live(descriptor.getResolvableType())
                : suggested;
    }

    private @Nullable Object live(ResolvableType type) {
        Class<?> properties = type.getGeneric().resolve();
        return properties == null || BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type).length > 0
                ? null
                : instances.of(properties);
    }
}
