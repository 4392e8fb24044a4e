package dev.confab.internal.spring.start;

import dev.confab.internal.options.OptionTable;
import dev.confab.internal.spring.source.LogProperties;
import dev.confab.internal.spring.update.PoolBean;
import dev.confab.internal.text.ValueSyntax;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/**
 * Finds properties {@code confab.*} that have no effect: with {@code confab.data-dir} a node would keep nothing on disk, and nobody would know
 * why.
 */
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

    private UnreadOptions() {}

    /**
     * Environment variables are left out: Kubernetes sets {@code CONFAB_PORT} for a service of that name.
     *
     * @param read what the node has asked for; of a map its name
     */
    static List<String> in(Environment environment, Set<ConfigurationPropertyName> read, NodeMode mode) {
        List<ConfigurationPropertyName> expected = Stream.of(
                        read.stream(), OF_THE_APPLICATION.stream(), leftUnread(mode))
                .flatMap(Function.identity())
                .toList();
        UnboundElementsSourceFilter files = new UnboundElementsSourceFilter();
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .filter(files::apply)
                .filter(IterableConfigurationPropertySource.class::isInstance)
                .map(IterableConfigurationPropertySource.class::cast)
                .flatMap(IterableConfigurationPropertySource::stream)
                .filter(ALL::isAncestorOf)
                .filter(name -> expected.stream().noneMatch(known -> known.equals(name) || known.isAncestorOf(name)))
                .map(ConfigurationPropertyName::toString)
                .distinct()
                .toList();
    }

    /** One file may serve an application as a node and as a client. */
    private static Stream<ConfigurationPropertyName> leftUnread(NodeMode mode) {
        return OptionTable.ALL.stream()
                .filter(option -> mode == NodeMode.CLIENT && !option.isForApplications())
                .map(option -> ConfigurationPropertyName.of(OptionTable.PREFIX + option.name()));
    }
}
