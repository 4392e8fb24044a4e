package dev.confab.internal.spring.start;

import dev.confab.ConfigView;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.settings.Flags;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Registers the {@link Flags} of the application's layers, unless it has its own. {@code @ConditionalOnMissingBean} would not see
 * those of a test, whose context gets Confab's configuration first.
 */
public final class FlagsRegistrar implements BeanDefinitionRegistryPostProcessor {

    private static final String BEAN = "confabFlags";

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        ListableBeanFactory beans = (ListableBeanFactory) registry;
        if (!NodeMode.isProcessingAheadOfTime() && !registry.containsBeanDefinition(BEAN) && !hasOwnFlags(beans)) {
            RootBeanDefinition definition = new RootBeanDefinition(Flags.class, () -> flags(beans));
            definition.setPrimary(true); // a map that the application has as a bean is a Flags too
            registry.registerBeanDefinition(BEAN, definition);
        }
    }

    private static boolean hasOwnFlags(ListableBeanFactory beans) {
        Set<String> maps = Set.of(names(beans, ConfigView.class));
        return Stream.of(names(beans, Flags.class)).anyMatch(name -> !name.equals(BEAN) && !maps.contains(name));
    }

    private static String[] names(ListableBeanFactory beans, Class<?> type) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false);
    }

    /** Not the layers themselves, which Spring would also inject as a {@link ConfigView}. */
    @SuppressWarnings("UnnecessaryMethodReference")
    private static Flags flags(ListableBeanFactory beans) {
        ConfabPropertySource source =
                beans.getBeanProvider(ConfabPropertySource.class).getIfAvailable();
        return source == null ? Flags.of(Map.of()) : source.getSource()::flag;
    }

    /** Abstract before Spring 6.1. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}
}
