package dev.confab.spring;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts one application for all tests that have this extension, and gives them its beans as {@code @Autowired}. */
abstract class SharedContext implements TestInstancePostProcessor {

    abstract ConfigurableApplicationContext start();

    @Override
    public final void postProcessTestInstance(Object test, ExtensionContext extension) {
        extension
                .getRoot()
                .getStore(Namespace.GLOBAL) // which closes it after the last test
                .getOrComputeIfAbsent(getClass(), first -> start(), ConfigurableApplicationContext.class)
                .getAutowireCapableBeanFactory()
                .autowireBean(test);
    }
}
