package dev.confab.internal.spring.start;

import dev.confab.internal.json.RecordShape;
import dev.confab.internal.options.OptionSource;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.RuleSyntaxConverter;
import dev.confab.settings.ByteSize;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;

/** The properties {@code confab.*}, as Spring Boot binds them. Confined to one thread. */
final class BoundOptions implements OptionSource {

    private final Binder binder;
    private final Set<ConfigurationPropertyName> read = new HashSet<>();

    BoundOptions(Binder binder) {
        this.binder = binder;
    }

    /** Has its own converter for {@code 1m30s} and {@code 64MiB}, because the environment gets one only after the node has started. */
    static BoundOptions of(Environment environment) {
        GenericConversionService ruleSyntax = new GenericConversionService();
        ruleSyntax.addConverter(new RuleSyntaxConverter(ApplicationConversionService.getSharedInstance()));
        return new BoundOptions(new Binder(
                ConfigurationPropertySources.get(environment),
                new PropertySourcesPlaceholdersResolver(environment),
                ruleSyntax));
    }

    /** What was asked for, whether it is set or not. */
    Set<ConfigurationPropertyName> read() {
        return read;
    }

    @Override
    public <T> Optional<T> find(String name, Class<T> type) {
        return type == ByteSize.class
                ? find(name, DataSize.class).map(size -> type.cast(new ByteSize(size.toBytes())))
                : bind(name, Bindable.of(type));
    }

    @Override
    public Optional<List<String>> findList(String name) {
        return bind(name, Bindable.listOf(String.class));
    }

    @Override
    public <K, V> Map<K, V> map(String name, Class<K> keyType, Class<V> valueType) {
        return bind(name, Bindable.mapOf(keyType, valueType)).orElse(Map.of());
    }

    @Override
    public String spelling(String name) {
        return OptionTable.PREFIX + name;
    }

    /** Spring Boot would print the value that it cannot bind, which may be a private key. */
    @Override
    public <T extends Record> Map<String, T> groups(String name, Class<T> type) {
        List<String> parts = RecordShape.of(type).names();
        try {
            Map<String, T> groups = bindGroups(name, type, parts);
            groups.keySet().forEach(group -> parts.forEach(part -> note(OptionSource.part(group, part))));
            return groups;
        } catch (BindException e) {
            throw new IllegalArgumentException(spelling(name) + " must have the parts " + String.join(", ", parts)
                    + ", or be a list of such; " + BindFailure.reason(e));
        }
    }

    /** Bound as a list, so that a profile's groups replace the others instead of merging with them. */
    private <T> Map<String, T> bindGroups(String name, Class<T> type, List<String> parts) {
        List<T> several = binder.bind(spelling(name), Bindable.listOf(type)).orElse(List.of());
        if (parts.stream().anyMatch(part -> isSet(OptionSource.part(name, part)))) {
            String expected = spelling(name) + " must be one group or a list of groups, was ";
            if (!several.isEmpty()) {
                throw new IllegalArgumentException(expected + "both; move the one into the list");
            }
            // YAML's [] arrives as a value, which in Spring Boot 3.3 hides the parts.
            return Map.of(
                    name,
                    binder.bind(spelling(name), type)
                            .orElseThrow(() -> new IllegalArgumentException(
                                    expected + "one and an empty list; remove one of the two")));
        } else if (several.isEmpty() && isSet(name)) {
            note(name);
        }
        Map<String, T> groups = new LinkedHashMap<>();
        several.forEach(group -> groups.put(name + "[" + groups.size() + "]", group));
        return groups;
    }

    private boolean isSet(String name) {
        return binder.bind(spelling(name), Bindable.listOf(String.class)).isBound();
    }

    private <T> Optional<T> bind(String name, Bindable<T> type) {
        note(name);
        return Optional.ofNullable(binder.bind(spelling(name), type).orElse(null));
    }

    private void note(String name) {
        read.add(ConfigurationPropertyName.of(spelling(name)));
    }
}
