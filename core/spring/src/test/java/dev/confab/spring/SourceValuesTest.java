package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

final class SourceValuesTest {

    private final StandardEnvironment environment = new StandardEnvironment();

    @Test
    void shouldTakeAKeyFromTheFirstSourceInWhateverSpelling() {
        add("remote:orders", Map.of("pool.max-size", 7));
        add("remote:shop", Map.of("pool.maxSize", 5, "pool.minSize", 1));
        add("file", Map.of("local", "yes"));

        assertThat(SourceValues.of(environment, "remote:"))
                .isEqualTo(Map.of("pool.max-size", "7", "pool.minSize", "1"));
    }

    @Test
    void shouldTakeAListAsAWhole() {
        add("remote:orders", Map.of("servers[0].host", "a"));
        add("remote:shop", Map.of("servers[0].host", "b", "servers[1].host", "c"));

        assertThat(SourceValues.of(environment, "remote:")).isEqualTo(Map.of("servers[0].host", "a"));
    }

    @Test
    void shouldLeavePlaceholdersAsTheyAreWritten() {
        add("remote:orders", Map.of("url", "http://${host}/"));

        assertThat(SourceValues.of(environment, "remote:")).isEqualTo(Map.of("url", "http://${host}/"));
    }

    @Test
    void shouldNameTheSourcesIfNoneIsMeant() {
        assertThatThrownBy(() -> SourceValues.of(environment, "remote:"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("[remote:]; there are [systemProperties, systemEnvironment]");
    }

    @Test
    void shouldRefuseASourceThatCannotListItsKeys() {
        environment.getPropertySources().addLast(new PropertySource<>("remote:orders") {
            @Override
            public Object getProperty(String name) {
                return "value";
            }
        });

        assertThatThrownBy(() -> SourceValues.of(environment, "remote:"))
                .hasMessage("the property source remote:orders cannot list its keys");
    }

    private void add(String name, Map<String, Object> values) {
        environment.getPropertySources().addLast(new MapPropertySource(name, values));
    }
}
