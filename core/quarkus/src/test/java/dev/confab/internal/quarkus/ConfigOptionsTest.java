package dev.confab.internal.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.model.Limit;
import dev.confab.settings.ByteSize;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ConfigOptionsTest {

    record Unseal(String prefix, List<String> keys) {}

    @Test
    void shouldReadTheSpellingsOfSpringBootAndOfTheEnvironment() {
        ConfigOptions options = options(
                Map.of(
                        "confab.seeds",
                        "a:1, b:2",
                        "confab.history.size",
                        "64MB",
                        "confab.history.age",
                        "90d",
                        "confab.labels.zone",
                        "a",
                        "confab.unseal[0].prefix",
                        "prod",
                        "confab.unseal[0].keys[0]",
                        "old.pem",
                        "confab.unseal[0].keys[1]",
                        "new.pem"),
                Map.of(
                        "CONFAB_WRITE_DEADLINE",
                        "500ms",
                        "CONFAB_LIMITS_NAMESPACE_KEYS",
                        "7",
                        "CONFAB_LABELS_HOST",
                        "h"));

        assertThat(options.findList("seeds")).contains(List.of("a:1", "b:2"));
        assertThat(options.find("history.size", ByteSize.class)).contains(new ByteSize(64L << 20));
        assertThat(options.find("history.age", Duration.class)).contains(Duration.ofDays(90));
        assertThat(options.find("write-deadline", Duration.class)).contains(Duration.ofMillis(500));
        assertThat(options.map("labels", String.class, String.class)).isEqualTo(Map.of("zone", "a", "host", "h"));
        assertThat(options.map("limits", Limit.class, Long.class)).isEqualTo(Map.of(Limit.NAMESPACE_KEYS, 7L));
        assertThat(options.groups("unseal", Unseal.class))
                .isEqualTo(Map.of("unseal[0]", new Unseal("prod", List.of("old.pem", "new.pem"))));
    }

    @Test
    void shouldNotTakeAnUnresolvedOptionForAnAbsentOne() {
        ConfigOptions options = options(Map.of("confab.seeds", "${SEEDS}"), Map.of());

        assertThatThrownBy(() -> options.findList("seeds"))
                .hasMessage("confab.seeds refers to a property that is not set");
    }

    @Test
    void shouldTakeEachSpellingFromTheStrongestSource() {
        ConfigOptions options = options(
                Map.of(
                        "confab.data-directory",
                        "file",
                        "confab.liveWithin",
                        "3s",
                        "confab.seeds[0]",
                        "a:1",
                        "confab.seeds[1]",
                        "b:1"),
                Map.of("CONFAB_DATADIRECTORY", "variable", "CONFAB_SEEDS_0", "c:1", "CONFAB_UNSEAL_0_PREFIX", "prod"));

        assertThat(options.text("data-directory")).contains("variable");
        assertThat(options.find("live-within", Duration.class)).contains(Duration.ofSeconds(3));
        assertThat(options.findList("seeds")).contains(List.of("c:1"));
        assertThat(options.text("unseal[0].prefix")).contains("prod");
        assertThat(options.unknown()).isEmpty();
    }

    @Test
    void shouldNameUnknownOptionsButNotTheVariablesOfKubernetes() {
        ConfigOptions options = options(
                Map.of("confab.seed", "a:1", "confab.labels.rack", "1", "%dev.confab.other", "1"),
                Map.of("CONFAB_DATA_DIR", "x", "CONFAB_SERVICE_HOST", "x", "CONFAB_PORT_7600_TCP_ADDR", "x"));

        assertThat(options.unknown()).containsExactly("CONFAB_DATA_DIR", "confab.seed");
    }

    @Test
    void shouldFindTheVariablesThatAreMistypedAndHaveAValue() {
        ConfigOptions options = options(
                Map.of("confab.seed", "a:1"),
                Map.of("CONFAB_DATA_DIR", "x", "CONFAB_BAKCUPS", "", "CONFAB_PORT", "x", "CONFAB_SEEDS_0", "x"));

        assertThat(options.mistypedVariables()).containsExactly("CONFAB_DATA_DIR");
    }

    @Test
    void shouldTakeNoVariableOrEmptyValueForAnOptionOfAFile() {
        ConfigOptions options = options(
                Map.of("confab.seed", "${SEED}", "confab.dataDir", "d", "confab.tls", "", "%dev.confab.other", "1"),
                Map.of("CONFAB_LISTEN_ON", "x", "confab.dotted", "x"));

        assertThat(options.meantAsOptions()).containsExactly("confab.dataDir", "confab.seed");
    }

    @Test
    void shouldNotNameTheVariablesOfTheCommandLine() {
        Map<String, String> variables = new HashMap<>();
        for (String name : List.of(
                "JAVA_OPTS",
                "CONFIG",
                "URL",
                "URL_AUTHORITY",
                "TOKEN",
                "TOKEN_FILE",
                "TOKEN_COMMAND",
                "KEY_FILE",
                "SECRET_FILE",
                "INSECURE")) {
            variables.put("CONFAB_" + name, "x");
        }

        assertThat(options(Map.of("confab.timeout", "1s"), variables).unknown()).containsExactly("confab.timeout");
        assertThat(options(Map.of(), Map.of("CONFAB_TIMEOUT", "1s")).unknown()).isEmpty();
    }

    @Test
    void shouldRefuseAListWithAGap() {
        assertThatThrownBy(() ->
                        options(Map.of("confab.seeds[2]", "a:1"), Map.of()).findList("seeds"))
                .hasMessageContaining("has the index 2 but not 1");
    }

    /** The file comes from a factory, as one of {@code quarkus.config.locations} does. */
    private static ConfigOptions options(Map<String, String> file, Map<String, String> variables) {
        List<ConfigOptions> found = new ArrayList<>();
        StartTrigger.install(new SmallRyeConfigBuilder(), sources -> found.add(new ConfigOptions(sources.chain())))
                .addDefaultInterceptors()
                .withSources(new EnvConfigSource(variables, 300))
                .withSources((ConfigSourceFactory) context -> List.of(new PropertiesConfigSource(file, "file", 250)))
                .build()
                .getPropertyNames();
        return found.get(0);
    }
}
