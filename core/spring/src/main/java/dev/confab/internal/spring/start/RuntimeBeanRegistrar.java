package dev.confab.internal.spring.start;

import java.util.function.Function;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Registers a bean if the running application has the bean that it is made from. Ahead-of-time processing would decide a
 * {@code @ConditionalOnBean} during the build, which does not know whether there will be a node.
 */
public record RuntimeBeanRegistrar<R, T>(String name, Class<T> type, Class<R> required, Function<R, T> factory)
        implements BeanDefinitionRegistryPostProcessor {

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        ListableBeanFactory beans = (ListableBeanFactory) registry;
        if (!NodeMode.isProcessingAheadOfTime()
                && !registry.containsBeanDefinition(name)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, required, true, false).length > 0) {
            RootBeanDefinition definition = new RootBeanDefinition(type, () -> factory.apply(requiredIn(beans)));
            definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
            registry.registerBeanDefinition(name, definition);
        }
    }

    /** Of several nodes, the primary one or else the one named {@code confab}. */
    private R requiredIn(ListableBeanFactory beans) {
        return beans.getBeanProvider(required).getIfUnique(() -> beans.getBean(RunningNode.CONFAB_BEAN, required));
    }

    /** Abstract before Spring 6.1. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}
}
