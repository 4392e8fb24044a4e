package dev.confab.spring;

import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.SecretBindHandler;
import dev.confab.internal.spring.source.SecretProperties;
import dev.confab.internal.spring.source.SecretValueException;
import dev.confab.internal.spring.start.StartFailure;
import dev.confab.internal.state.seal.Seal;
import dev.confab.sealing.SealedException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Explains a start that failed on a value of Confab. It comes before Spring Boot's analyzers, which print the value. */
final class SecretFailureAnalyzer implements FailureAnalyzer, Ordered {

    private final @Nullable Object source;
    private final SecretProperties secrets;

    SecretFailureAnalyzer(Environment environment) {
        ConfigurableEnvironment all = (ConfigurableEnvironment) environment;
        this.source = all.getPropertySources().get(ConfabPropertySource.NAME);
        this.secrets = new SecretProperties(all, source);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        Optional<FailureAnalysis> explained = StartFailure.Explained.in(failure);
        SealedException sealed = BindFailure.cause(failure, SealedException.class);
        if (sealed != null) {
            return new FailureAnalysis(
                    explained.map(FailureAnalysis::getDescription).orElse(sealed.getMessage()),
                    "If this node lacks the key, set confab.unseal[0].prefix=" + prefixOf(sealed.namespace())
                            + " and confab.unseal[0].keys=<the PEM file of the private key>. If the value is damaged, write it"
                            + " again. No default is used in its place; for one start, override it with --"
                            + sealed.key() + "=...",
                    sealed);
        } else if (explained.isPresent()) {
            return explained.get();
        }
        return Optional.ofNullable(BindFailure.cause(failure, SecretValueException.class))
                .or(() -> secretIn(failure)
                        .map(secret -> new SecretValueException(failure, BindFailure.reasonOfSecret(failure), secret)))
                .map(withheld -> new FailureAnalysis(
                        "A property cannot be bound: " + withheld.getMessage(),
                        "Write a good value. Spring resolves ${...} in a sealed value as in any other, and @Value evaluates #{...}.",
                        withheld))
                .orElse(null);
    }

    /** Of a failure that {@link SecretBindHandler} has not replaced: a binder of a library, or properties that were not bound. */
    private Optional<String> secretIn(Throwable failure) {
        return BindFailure.chain(failure).stream()
                .flatMap(cause -> cause instanceof UnboundConfigurationPropertiesException unbound
                        ? unbound.getUnboundProperties().stream()
                        : Stream.ofNullable(cause instanceof BindException bind ? bind.getProperty() : null))
                .flatMap(property -> secrets.in(property).stream())
                .findFirst();
    }

    private String prefixOf(String namespace) {
        Seal seal = source instanceof ConfabPropertySource own
                ? own.values().state().seals().of(namespace)
                : null;
        return seal == null ? namespace : seal.prefix();
    }
}
