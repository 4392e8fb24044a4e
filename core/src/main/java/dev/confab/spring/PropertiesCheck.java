package dev.confab.spring;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Checks the properties of a bean that gets them only when it is made, since a bad one would fail that. What a {@code @Bean} method makes
 * may be anything, a connection pool too, so no instance of it is bound: only its numbers, flags and constants are converted.
 */
final class PropertiesCheck implements Updatable {

    private final ConfigurableApplicationContext context;
    private final BoundNames names;
    private final boolean isMadeByMethod;
    private final Set<ConfigurationPropertyName> unchecked = new HashSet<>();

    PropertiesCheck(ConfigurableApplicationContext context, BoundNames names, boolean isMadeByMethod) {
        this.context = context;
        this.names = names;
        this.isMadeByMethod = isMadeByMethod;
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return names.isTouchedBy(changed);
    }

    @Override
    public boolean update(ChangedProperties changed) {
        if (!isMadeByMethod) {
            TrialBinding.check(PropertiesDefinition.of(context, names.type()), changed);
            return true;
        }
        changed.names().stream().filter(names::isPlain).forEach(unchecked::add);
        Binder binder = Binder.get(context.getEnvironment());
        for (ConfigurationPropertyName name : unchecked) {
            binder.bind(name, Bindable.of(Objects.requireNonNull(names.typeOf(name))));
        }
        unchecked.clear();
        return true;
    }

    @Override
    public String toString() {
        return names.toString();
    }
}
