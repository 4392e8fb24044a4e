package dev.confab.spring;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import dev.confab.internal.text.Log;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Warns if Spring Boot chose Caffeine's cache manager only because Caffeine is on the class path, which Confab causes. Confab cannot hide
 * its Caffeine, because applications may rely on getting it.
 */
final class CacheManagerWarning implements ApplicationListener<ApplicationStartedEvent> {

    /** The bean that shows this choice, in Boot 3 and in Boot 4. */
    private static final List<String> CHOICE = List.of(
            "org.springframework.boot.autoconfigure.cache.CaffeineCacheConfiguration",
            "org.springframework.boot.cache.autoconfigure.CaffeineCacheConfiguration");

    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        ApplicationContext context = event.getApplicationContext();
        if (CHOICE.stream().anyMatch(context::containsBeanDefinition) && !asksForCaffeine(context)) {
            Log.of(CacheManagerWarning.class)
                    .warn(
                            "Spring Boot chose CaffeineCacheManager because Caffeine is on the class path, and Confab depends on it."
                                    + " Set spring.cache.type=caffeine to keep it, or spring.cache.type=simple (cache2k if you use that)"
                                    + " to get the previous one");
        }
    }

    private static boolean asksForCaffeine(ApplicationContext context) {
        return Stream.of("spring.cache.type", "spring.cache.caffeine.spec")
                        .anyMatch(context.getEnvironment()::containsProperty)
                || Stream.of(Caffeine.class, CaffeineSpec.class, CacheLoader.class)
                        .anyMatch(type -> context.getBeanNamesForType(type, true, false).length > 0);
    }
}
