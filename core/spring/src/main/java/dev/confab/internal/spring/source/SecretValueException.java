package dev.confab.internal.spring.source;

import dev.confab.internal.seal.WithheldException;
import java.util.Set;
import org.springframework.beans.FatalBeanException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Takes the place of a failure to bind or inject a sealed value. The messages of Spring, converters and validators quote the value. */
public final class SecretValueException extends FatalBeanException {

    private static final long serialVersionUID = 1L;

    private final transient Set<ConfigurationPropertyName> names;

    /**
     * @param reason what was expected, without any message of the original
     * @param secret key and namespace of the sealed value
     */
    public SecretValueException(Throwable original, String reason, String secret) {
        super(WithheldException.reason(reason, secret), WithheldException.of(original));
        this.names = BindFailure.names(original);
    }

    /** See {@link BindFailure#names}. */
    Set<ConfigurationPropertyName> names() {
        return names;
    }
}
