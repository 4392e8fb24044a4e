package dev.confab.internal.spring.source;

import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;

/** A copy of an application's environment without the values of Confab, for what their writers must not decide. Thread-safe. */
public class OwnEnvironment extends AbstractEnvironment {

    @SuppressWarnings("this-escape") // the subclass overrides none of these methods
    public OwnEnvironment(ConfigurableEnvironment application) {
        application.getPropertySources().stream()
                .filter(source -> !source.getName().equals(ConfabPropertySource.NAME))
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .forEach(getPropertySources()::addLast);
        ConfigurationPropertySources.attach(this); // the application's is a view of all its sources
        setConversionService(application.getConversionService());
        setActiveProfiles(application.getActiveProfiles());
        setDefaultProfiles(application.getDefaultProfiles());
    }

    public BindResult<Boolean> flag(String name) {
        return Binder.get(this).bind(name, Boolean.class);
    }
}
