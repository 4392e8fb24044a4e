package dev.confab.internal.spring.source;

import dev.confab.internal.replica.Hider;
import dev.confab.internal.text.Passwords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A copy of a property source above Confab, in which each key is its own value. So Spring itself says which key it would take for a
 * name, and no code of the application runs. Thread-safe.
 */
final class HigherSource {

    private final MapPropertySource copy;
    private final IterableConfigurationPropertySource relaxed;

    HigherSource(PropertySource<?> source, String[] keys) {
        Map<String, Object> names = new LinkedHashMap<>();
        Stream.of(keys).filter(Objects::nonNull).forEach(key -> names.put(key, key));
        this.copy = source instanceof SystemEnvironmentPropertySource
                ? new SystemEnvironmentPropertySource(source.getName(), names)
                : new MapPropertySource(source.getName(), names);
        this.relaxed =
                (IterableConfigurationPropertySource) Objects.requireNonNull(ConfigurationPropertySource.from(copy));
    }

    List<String> keys() {
        return List.of(copy.getPropertyNames());
    }

    /** What a placeholder finds. Only a name in Spring Boot's canonical form finds other spellings. */
    Optional<Hider> forPlaceholder(String name) {
        return ConfigurationPropertyName.isValid(name)
                ? find(ConfigurationPropertyName.of(name))
                : Optional.ofNullable(copy.getProperty(name)).map(this::hider);
    }

    /** What a properties bean finds. It takes a whole list from one source, as items or as one text. */
    Optional<Hider> forBinder(ConfigurationPropertyName name) {
        ConfigurationPropertyName list = PropertySnapshot.withoutIndex(name);
        return find(name).or(() -> find(list)).or(() -> {
            ConfigurationPropertyName first = list.append("[0]");
            return find(first)
                    .or(() -> relaxed.stream()
                            .filter(first::isAncestorOf)
                            .findFirst()
                            .flatMap(this::find));
        });
    }

    private Optional<Hider> find(ConfigurationPropertyName name) {
        return Optional.ofNullable(relaxed.getConfigurationProperty(name)).map(found -> hider(found.getValue()));
    }

    /** The name of a source may be a URL with a password. */
    private Hider hider(Object key) {
        return switch (copy.getName()) {
            case StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME ->
                new Hider(Hider.Kind.VARIABLE, key.toString());
            case StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME ->
                new Hider(Hider.Kind.SYSTEM_PROPERTY, key.toString());
            case CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME ->
                new Hider(Hider.Kind.ARGUMENT, "--" + key);
            default -> new Hider(Hider.Kind.PROPERTY_SOURCE, Passwords.masked(copy.getName()));
        };
    }
}
