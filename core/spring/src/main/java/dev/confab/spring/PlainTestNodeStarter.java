package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.internal.spring.start.BootVersion;
import dev.confab.internal.spring.start.RunningNode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/** Starts the node of a test that has no {@code SpringApplication} and so no {@link NodeStarter}, such as a {@code @SpringJUnitConfig}. */
final class PlainTestNodeStarter implements ContextCustomizerFactory {

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return BootVersion.isSupported() ? new Customizer() : null;
    }

    /** All are equal, because they are part of the key under which Spring caches a context. */
    private record Customizer() implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.addBeanFactoryPostProcessor(new Starter(context));
        }
    }

    /** Runs after all customizers have added their properties, and before conditions are evaluated. */
    private static final class Starter implements BeanDefinitionRegistryPostProcessor {

        private final ConfigurableApplicationContext context;
        private boolean hasStarted;

        Starter(ConfigurableApplicationContext context) {
            this.context = context;
        }

        @Override
        public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            if (context.getBeanFactory().containsSingleton("springApplicationArguments")
                    || registry.containsBeanDefinition(RunningNode.CONFAB_BEAN)
                    || !context.getEnvironment().containsProperty("confab.namespace")) {
                return;
            }
            LiveAutoConfiguration.prepareTest(context);
            new RuleSyntaxInitializer().initialize(context);
            RunningNode node = RunningNode.start(context.getEnvironment(), context.getParent());
            if (node != null) {
                hasStarted = true;
                node.addTo(context, node::close);
                context.addApplicationListener(event -> {
                    if (event instanceof ContextRefreshedEvent) {
                        node.onStarted(context.getEnvironment());
                        node.properties().beans().setAcceptingTraffic(true); // only Boot has a readiness state
                    }
                });
            }
        }

        /** A test that declares a node of its own gets that one injected. */
        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
            if (hasStarted
                    && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, Confab.class, true, false).length
                            > 1) {
                ((DefaultListableBeanFactory) beans).destroySingleton(RunningNode.CONFAB_BEAN);
            }
        }
    }
}
