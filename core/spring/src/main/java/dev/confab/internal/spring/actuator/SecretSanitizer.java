package dev.confab.internal.spring.actuator;

import dev.confab.internal.spring.source.SecretProperties;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.core.Ordered;
import org.springframework.core.env.PropertySource;

/**
 * Masks sealed values, properties that refer to one, and private keys in the actuator's {@code env} and {@code configprops}, even with
 * {@code show-values}. In an application with a sealed layer it also masks each text of a bean that no property has set: another bean may
 * have passed a secret on, as Spring Boot does with the password of a connection pool. Thread-safe.
 */
public record SecretSanitizer(SecretProperties secrets) implements SanitizingFunction, Ordered {

    /** The first function that changes a value is the only one, and another may mask only a part. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public SanitizableData apply(SanitizableData data) {
        return isPrivateKey(data.getValue()) || isSecret(data) ? data.withSanitizedValue() : data;
    }

    /** Whatever its name: {@code confab.unseal.keys} may refer to a variable. */
    private static boolean isPrivateKey(@Nullable Object value) {
        return value instanceof String text && text.contains("-----BEGIN PRIVATE KEY-----");
    }

    /** An element of a list may be a part of one text. */
    private boolean isSecret(SanitizableData data) {
        String key = data.getKey();
        PropertySource<?> source = data.getPropertySource();
        return secrets.of(key).isPresent()
                || secrets.of(key.replaceFirst("\\[\\d+]$", "")).isPresent()
                || (source == null
                        ? secrets.isAnySealed() && isText(data.getValue())
                        : secrets.behind(source.getProperty(key)).isPresent());
    }

    private static boolean isText(@Nullable Object value) {
        return value != null && !(value instanceof Number) && !(value instanceof Boolean);
    }
}
