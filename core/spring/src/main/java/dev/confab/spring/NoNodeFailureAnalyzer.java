package dev.confab.spring;

import dev.confab.Confab;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/** Says why there is no {@link Confab} to inject, before Spring Boot advises to define such a bean. */
@Order(0)
final class NoNodeFailureAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause) {
        if (cause.getBeanType() != Confab.class || cause.getNumberOfBeansFound() > 0) {
            return null;
        }
        return new FailureAnalysis(
                "There is no Confab node if confab.enabled is false or confab.namespace is not set. "
                        + rootFailure.getMessage(),
                "Inject an ObjectProvider<Confab> if the bean can do without a node. For a node without a cluster, set"
                        + " confab.namespace and confab.in-memory=true in place of confab.enabled=false.",
                cause);
    }
}
