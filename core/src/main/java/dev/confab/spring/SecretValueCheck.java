package dev.confab.spring;

import dev.confab.sealing.SealedException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;

/**
 * Tries a {@code @Value} with a secret in it before Spring injects it. Spring has no hook for its own failure, and logs that with the value
 * before anybody else sees it. Thread-safe.
 */
record SecretValueCheck(ConfigurableBeanFactory beans, SecretProperties secrets) {

    /** @throws SecretValueException if the text cannot be resolved, evaluated or converted */
    void check(String text, DependencyDescriptor target) {
        Optional<String> secret = secrets.behind(text)
                .or(() -> ValueExpression.lookupsIn(text)
                        .flatMap(name -> secrets.of(name).stream())
                        .findFirst());
        if (secret.isEmpty()) {
            return;
        }
        try {
            convert(evaluate(beans.resolveEmbeddedValue(text)), target);
        } catch (RuntimeException e) {
            SealedException sealed = BindFailure.cause(e, SealedException.class);
            throw sealed != null ? sealed : new SecretValueException(e, BindFailure.reasonOfSecret(e), secret.get());
        }
    }

    /** An expression may name objects of its bean's scope, such as the request, and that bean is not known here. */
    private @Nullable Object evaluate(@Nullable String text) {
        BeanExpressionResolver resolver = beans.getBeanExpressionResolver();
        if (resolver == null) {
            return text;
        }
        try {
            return resolver.evaluate(text, new BeanExpressionContext(beans, null));
        } catch (RuntimeException e) {
            for (String scope : beans.getRegisteredScopeNames()) {
                try {
                    return resolver.evaluate(text, new BeanExpressionContext(beans, beans.getRegisteredScope(scope)));
                } catch (RuntimeException inScope) {
                    // It is not this scope.
                }
            }
            throw e;
        }
    }

    private void convert(@Nullable Object value, DependencyDescriptor target) {
        beans.getTypeConverter().convertIfNecessary(value, target.getDependencyType(), target.getTypeDescriptor());
    }
}
