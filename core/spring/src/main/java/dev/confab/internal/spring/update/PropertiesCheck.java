package dev.confab.internal.spring.update;

import static org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils.qualifiedBeansOfType;

import dev.confab.internal.spring.rebind.PropertiesDefinition;
import dev.confab.internal.spring.rebind.TrialBinding;
import dev.confab.internal.spring.source.BoundNames;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertySnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.converter.GenericConverter;
import org.springframework.format.Formatter;
import org.springframework.format.support.FormattingConversionService;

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
    public Stream<ConfigurationPropertyName> roots(PropertySnapshot properties) {
        return Stream.of(names.prefix());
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
        Binder binder = binder();
        for (ConfigurationPropertyName name : unchecked) {
            binder.bind(name, Bindable.of(Objects.requireNonNull(names.typeOf(name))));
        }
        unchecked.clear();
        return true;
    }

    /** Converts as Spring Boot does for {@code @ConfigurationProperties}: the application's converters come first. */
    private Binder binder() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        List<ConversionService> services = Stream.of(
                        ownConverters(beans),
                        beans.getConversionService(),
                        ApplicationConversionService.getSharedInstance())
                .filter(Objects::nonNull)
                .toList();
        return new Binder(
                ConfigurationPropertySources.get(context.getEnvironment()),
                new PropertySourcesPlaceholdersResolver(context.getEnvironment()),
                services,
                beans::copyRegisteredEditorsTo,
                null,
                null);
    }

    private static ConversionService ownConverters(ListableBeanFactory beans) {
        FormattingConversionService own = new FormattingConversionService();
        String qualifier = ConfigurationPropertiesBinding.VALUE;
        try {
            ApplicationConversionService.addBeans(own, beans, qualifier);
        } catch (NoSuchMethodError e) { // before Spring Boot 3.5
            qualifiedBeansOfType(beans, Converter.class, qualifier).values().forEach(own::addConverter);
            qualifiedBeansOfType(beans, GenericConverter.class, qualifier)
                    .values()
                    .forEach(own::addConverter);
            qualifiedBeansOfType(beans, Formatter.class, qualifier).values().forEach(own::addFormatter);
        }
        return own;
    }

    @Override
    public String toString() {
        return names.toString();
    }
}
