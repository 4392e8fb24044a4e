package dev.confab.internal.spring.start;

import dev.confab.internal.options.OptionNames;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.LogProperties;
import dev.confab.internal.spring.update.PoolBean;
import dev.confab.internal.text.ValueSyntax;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds properties {@code confab.*} that have no effect. Those that are no option at all fail the start, depending on their {@link Kind}. */
final class UnreadOptions {

    private static final ConfigurationPropertyName ALL = ConfigurationPropertyName.of("confab");

    /** Options of the application, not of its node. */
    private static final List<ConfigurationPropertyName> OF_THE_APPLICATION = Stream.of(
                    "confab.namespace",
                    "confab.layers",
                    "confab.enabled",
                    "confab.in-memory",
                    InMemoryNodes.INITIAL_VALUES,
                    ValueSyntax.EXACT_VALUES,
                    LogProperties.OPTION,
                    PoolBean.OPTION,
                    "confab.ready-within")
            .map(ConfigurationPropertyName::of)
            .toList();

    /** Boot's config trees, and the sources of libraries for Kubernetes' secrets, Vault and the like, which Confab does not depend on. */
    private static final Pattern OF_SECRETS = Pattern.compile("ConfigTree|Secret|Vault");

    /** Where a name comes from. Of system properties and secrets, only those that resemble an option count. */
    private enum Kind {
        FILE_OR_ARGUMENT,
        SYSTEM_PROPERTY,
        /** Fails no start: its name is that of a file, such as {@code confab.client.token}. */
        SECRET,
        /** Variables, which are checked by their own names, and stored values, which a child context has from its parent. */
        IGNORED;

        static Kind of(ConfigurationPropertySource source) {
            if (!(source.getUnderlyingSource() instanceof PropertySource<?> underlying)) {
                return FILE_OR_ARGUMENT;
            } else if (underlying.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
                return SYSTEM_PROPERTY;
            } else if (!new UnboundElementsSourceFilter().apply(source)
                    || underlying instanceof SystemEnvironmentPropertySource
                    || underlying instanceof ConfabPropertySource) {
                return IGNORED;
            }
            boolean isSecret =
                    OF_SECRETS.matcher(underlying.getClass().getSimpleName()).find()
                            || underlying.getName().equals("composite-secrets"); // of Spring Cloud Kubernetes' import
            return isSecret ? SECRET : FILE_OR_ARGUMENT;
        }
    }

    private UnreadOptions() {}

    /** Throws an {@link IllegalArgumentException} if a name is no option; see {@link OptionNames}. */
    static void refuseUnknown(ConfigurableEnvironment environment, NodeMode mode) {
        Map<ConfigurationPropertyName, Object> values = new LinkedHashMap<>();
        given(environment, Kind.SYSTEM_PROPERTY)
                .forEach(property -> values.putIfAbsent(property.getName(), property.getValue()));
        List<String> names = Stream.concat(namesWithValue(values), mistypedVariables(environment).stream())
                .toList();
        if (mode != NodeMode.NONE) {
            OptionNames.WITH_DOTS.requireKnown(names);
        } else if (!names.isEmpty()
                && Binder.get(environment).bind("confab.enabled", Boolean.class).orElse(true)) {
            OptionNames.WITH_DOTS.refuseMistypedNamespace(names);
        }
    }

    /** None with a node in memory: a test or a build must not depend on the variables of its shell. */
    private static List<String> mistypedVariables(ConfigurableEnvironment environment) {
        List<String> mistyped = OptionNames.WITH_DOTS.mistyped(environment.getPropertySources().stream()
                .filter(SystemEnvironmentPropertySource.class::isInstance)
                .map(SystemEnvironmentPropertySource.class::cast)
                .flatMap(source -> namesWithValue(source.getSource()))
                .filter(name -> OptionNames.isVariable(name) || name.startsWith(OptionTable.PREFIX))
                .sorted()
                .toList());
        return mistyped.isEmpty() || NodeMode.isInMemory(environment) ? List.of() : mistyped;
    }

    private static Stream<String> namesWithValue(Map<?, Object> values) {
        return values.entrySet().stream()
                .filter(entry -> !Objects.toString(entry.getValue(), "").isEmpty())
                .map(entry -> entry.getKey().toString());
    }

    /**
     * Returns the options that the node has not read.
     *
     * @param read what the node has asked for; of a map its name
     */
    static List<String> in(Environment environment, Set<ConfigurationPropertyName> read, NodeMode mode) {
        List<ConfigurationPropertyName> expected = Stream.of(
                        read.stream(), OF_THE_APPLICATION.stream(), leftUnread(mode))
                .flatMap(Function.identity())
                .toList();
        return given(environment, Kind.SECRET)
                .map(ConfigurationProperty::getName)
                .filter(name -> expected.stream().noneMatch(known -> known.equals(name) || known.isAncestorOf(name)))
                .map(ConfigurationPropertyName::toString)
                .distinct()
                .toList();
    }

    /** Those of files and arguments, and those of the other kind that resemble an option. The strongest source first. */
    private static Stream<ConfigurationProperty> given(Environment environment, Kind alsoIfSimilar) {
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .filter(IterableConfigurationPropertySource.class::isInstance)
                .map(IterableConfigurationPropertySource.class::cast)
                .flatMap(source -> namesIn(source, alsoIfSimilar).map(source::getConfigurationProperty))
                .filter(Objects::nonNull);
    }

    private static Stream<ConfigurationPropertyName> namesIn(
            IterableConfigurationPropertySource source, Kind alsoIfSimilar) {
        Kind kind = Kind.of(source);
        if (kind != Kind.FILE_OR_ARGUMENT && kind != alsoIfSimilar) {
            return Stream.empty();
        }
        return source.stream()
                .filter(ALL::isAncestorOf)
                .filter(name -> kind == Kind.FILE_OR_ARGUMENT || OptionNames.resemblesOption(name.toString()));
    }

    /** One file may serve an application as a node and as a client. */
    private static Stream<ConfigurationPropertyName> leftUnread(NodeMode mode) {
        return OptionTable.ALL.stream()
                .filter(option -> mode == NodeMode.CLIENT && !option.isForApplications())
                .map(option -> ConfigurationPropertyName.of(OptionTable.PREFIX + option.name()));
    }
}
