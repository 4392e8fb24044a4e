package dev.confab.internal.spring.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.format.ConfigFile;
import dev.confab.internal.framework.NodeLauncher;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.text.Log;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The properties of the node, their description for development environments, and the options of the API are the same. */
final class OptionPropertiesTest {

    private static final Path METADATA = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");

    /** Options whose property is not called like the method. */
    private static final Map<String, String> RENAMED = Map.of(
            "history-on-demand", "history.on-demand",
            "bundle-resource", "bundle",
            "client", "client.url",
            "history", "history.enabled",
            "http-api", "http-api.listen",
            "label", "labels",
            "limit", "limits",
            "secret", "secret-file",
            "tls", "tls.certificate");

    /** Properties that are not options of a node. */
    private static final Set<String> OF_THE_APPLICATION = Set.of(
            "namespace",
            "layers",
            "enabled",
            "exact-values",
            "configure-logging",
            "configure-pool",
            "in-memory",
            "initial-values");

    @Test
    void shouldHaveAPropertyForEachOption() {
        Set<String> options = Arrays.stream(ConfabOptions.Builder.class.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .map(Method::getName)
                .filter(name -> !name.equals("build"))
                .filter(name -> !name.equals("withoutShutdownHook")) // Spring closes the node
                .map(name -> name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT))
                .map(name -> RENAMED.getOrDefault(name, name))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(read()).containsAll(options);
    }

    @Test
    void shouldDescribeThePropertiesThatItReads() {
        Set<String> described = described();
        described.removeAll(OF_THE_APPLICATION);

        assertThat(described).isEqualTo(read());
    }

    @Test
    void shouldNameThePropertyOfAValueThatIsRefused() {
        assertThatThrownBy(() -> options(new MapConfigurationPropertySource(Map.of("confab.voters", "4"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("confab.voters is not usable: voters must be 3, 5 or 7, was 4");
    }

    @Test
    void shouldSetTheLabelOfTheApplicationUnlessItIsGivenOrHasNoRoom() {
        assertThat(labels(Map.of())).containsExactly(entry("application", "orders"));
        assertThat(labels(Map.of("confab.labels.application", "shop"))).containsExactly(entry("application", "shop"));
        assertThat(labels(Map.of("confab.labels.long", "x".repeat(250)))).containsOnlyKeys("long");
    }

    private static Map<String, String> labels(Map<String, String> properties) {
        try (Confab confab = Confab.start(
                options(new MapConfigurationPropertySource(properties)).options())) {
            return NodeAccess.CONFAB
                    .get()
                    .node(confab)
                    .cluster()
                    .self()
                    .nodeMetadata()
                    .labels();
        }
    }

    private static Set<String> described() {
        return ConfigFile.read(METADATA).entrySet().stream()
                .filter(entry -> entry.getKey().matches("properties\\[\\d+]\\.name"))
                .map(Map.Entry::getValue)
                .filter(name -> name.startsWith(OptionTable.PREFIX))
                .map(name -> name.substring(OptionTable.PREFIX.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The names that are asked for: with no value, and with those that need each other. */
    private static Set<String> read() {
        Set<String> read = new TreeSet<>();
        options(new Recorder(Set.of(), read));
        for (Set<String> missing : List.of(
                Set.of("tls.certificate", "tls.key", "tls.authority"),
                Set.of("tls.key-store", "tls.key-store-password", "tls.trust-store", "tls.trust-store-password"))) {
            assertThatThrownBy(() -> options(new Recorder(missing, read))).hasMessageContaining("missing");
        }
        assertThatThrownBy(() -> options(
                        new Recorder(Set.of("http-api.listen", "http-api.console", "http-api.login.issuer"), read)))
                .hasMessageContaining("needs an issuer");
        options(new Recorder(Set.of("http-api.listen", "http-api.console"), read));
        assertThatThrownBy(() -> options(
                        new Recorder(Set.of("namespace", "client.url", "client.token-file", "client.authority"), read)))
                .hasMessageContaining("confab.client.authority must be a PEM file");
        read.removeAll(OF_THE_APPLICATION);
        return read;
    }

    private static NodeLauncher options(ConfigurationPropertySource source) {
        return new NodeLauncher(new BoundOptions(new Binder(source)), "orders", Log.of(NodeLauncher.class));
    }

    /** Notes which properties are asked for, and has a value for some. */
    private record Recorder(Set<String> set, Set<String> read) implements ConfigurationPropertySource {

        @Override
        public @Nullable ConfigurationProperty getConfigurationProperty(ConfigurationPropertyName name) {
            String option = name.toString().substring(OptionTable.PREFIX.length());
            read.add(option.replaceAll("\\[.*|\\.bytes$", ""));
            return set.contains(option)
                    ? new ConfigurationProperty(
                            name,
                            Map.of(
                                            "http-api.listen",
                                            "127.0.0.1:0",
                                            "http-api.console",
                                            "true",
                                            "client.url",
                                            "http://127.0.0.1:1")
                                    .getOrDefault(option, "missing"),
                            null)
                    : null;
        }
    }
}
