package dev.confab.internal.spring.source;

import dev.confab.internal.concurrent.Retry;
import dev.confab.sealing.SealedException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionException;

/**
 * Keeps secrets out of the failures of a {@code @ConfigurationProperties} binding, and fails it on a value that cannot be decrypted, even
 * with {@code ignoreInvalidFields}. Confined to one binding.
 */
public final class SecretBindHandler extends AbstractBindHandler {

    private final SecretProperties secrets;
    private @Nullable String bound; // a secret that constructors, setters and validators may have by now

    public SecretBindHandler(BindHandler parent, SecretProperties secrets) {
        super(parent);
        this.secrets = secrets;
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        if (result instanceof UnreadableValue unreadable) { // an Object needs no conversion
            throw unreadable.failure();
        }
        secrets.in(context.getConfigurationProperty()).ifPresent(secret -> bound = secret);
        return super.onSuccess(name, target, context, result);
    }

    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        SealedException sealed = BindFailure.cause(error, SealedException.class);
        if (sealed != null) {
            throw error instanceof BindException ? error : sealed;
        }
        try {
            return super.onFailure(name, target, context, error);
        } catch (Exception e) {
            Retry.rethrowShortage(e);
            String secret = secrets.in(context.getConfigurationProperty())
                    .orElse(e instanceof ConversionException ? null : bound);
            if (secret == null || e instanceof BindException) { // that one has passed here at its own name
                throw e;
            }
            throw new SecretValueException(e, BindFailure.reasonOfSecret(name, target, e), secret);
        }
    }
}
