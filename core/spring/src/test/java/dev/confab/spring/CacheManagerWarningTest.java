package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.LogCapture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;

final class CacheManagerWarningTest {

    @EnableAutoConfiguration
    @EnableCaching
    static class Caching {}

    @ParameterizedTest
    @CsvSource({
        "cache-names=prices, CaffeineCacheManager, 1",
        "type=caffeine, CaffeineCacheManager, 0",
        "caffeine.spec=maximumSize=5, CaffeineCacheManager, 0",
        "type=simple, ConcurrentMapCacheManager, 0"
    })
    void shouldWarnOnlyIfNothingAsksForCaffeine(String property, String manager, int warnings) {
        try (LogCapture log = new LogCapture();
                ConfigurableApplicationContext context = Application.run(Caching.class, "--spring.cache." + property)) {
            assertThat(context.getBean(CacheManager.class).getClass().getSimpleName())
                    .isEqualTo(manager);
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("Set spring.cache.type"))
                    .hasSize(warnings);
        }
    }
}
