package dev.confab.internal.spring.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

final class ChangedPropertiesTest {

    private final MutablePropertySources sources = new MutablePropertySources();

    @ParameterizedTest
    @CsvSource({
        "app.pool.max-size, app.pool",
        "app.pool.maxSize, app.pool.max-size",
        "app.pool.MAX_SIZE, app.pool.max-size",
        "app.pool[0].size, app.pool",
        "app.limits[a.b], app.limits",
        "app, app",
    })
    void shouldCompareNamesAsSpringBootDoes(String changed, String name) {
        assertThat(changed(changed).isTouched(ConfigurationPropertyName.of(name)))
                .isTrue();
        assertThat(changed(changed).isTouched(ConfigurationPropertyName.of("app.pool-size")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "${host} | true",
                "http://${a}:${ host:none }/ | true",
                "${a:${host}} | true",
                "#{'${host}'.split(',')} | true",
                "${hosts} | false",
                "host | false",
                "${by.${zone}} | true",
                "${by.${none}} | false",
                "${ | false",
            })
    void shouldFindPlaceholders(String text, boolean isMentioned) {
        sources.addFirst(new MapPropertySource("test", Map.of("zone", "eu", "by.eu", "${host}")));

        assertThat(changed("host").isMentionedIn(text)).isEqualTo(isMentioned);
    }

    @Test
    void shouldHoldWhatRefersToAChangedPropertyByWayOfOthers() {
        sources.addFirst(
                new MapPropertySource("test", Map.of("url", "${base}/a", "base", "${host}", "host", "h", "b", "c")));

        assertThat(changed("host")).hasToString("base, host, url");
    }

    @Test
    void shouldFindPlaceholdersInEnvironmentVariables() {
        sources.addFirst(new SystemEnvironmentPropertySource("test", Map.of("APP_BASE_URL", "${host}")));

        assertThat(changed("host").isTouched(ConfigurationPropertyName.of("app.base")))
                .isTrue();
    }

    private ChangedProperties changed(String name) {
        return ChangedProperties.of(Set.of(name), sources);
    }
}
