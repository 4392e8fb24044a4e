package dev.confab.spring;

import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.NameList;
import java.util.List;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * While an application has both Confab and the client of Spring Cloud Config, logs the keys whose value Confab changes. {@code confab
 * migrate} sees only the server, which can lose to the application's own files. It runs before the beans are made, since a changed value
 * may fail the start.
 */
final class OldClientComparison implements ApplicationListener<ApplicationPreparedEvent> {

    private static final int NAMED_KEYS_MAX = 200;

    /** The client adds a source of this name if the server has answered: with {@code spring.config.import}, and with bootstrap. */
    private static final List<String> MARKERS = List.of("configClient", "bootstrapProperties-configClient");

    @Override
    public void onApplicationEvent(ApplicationPreparedEvent event) {
        MutablePropertySources sources =
                event.getApplicationContext().getEnvironment().getPropertySources();
        if (sources.contains(ConfabPropertySource.NAME) && MARKERS.stream().anyMatch(sources::contains)) {
            compare(sources);
        }
    }

    private static void compare(MutablePropertySources sources) {
        Log log = Log.of(OldClientComparison.class);
        MutablePropertySources withoutConfab = new MutablePropertySources(sources);
        withoutConfab.remove(ConfabPropertySource.NAME);
        List<String> changed = new PropertySnapshot(sources)
                .differingFrom(new PropertySnapshot(withoutConfab)).stream()
                        .sorted()
                        .toList();
        if (!changed.isEmpty()) {
            log.warn(
                    "Confab changes these keys from what Spring Cloud Config and the application's own files give: {}."
                            + " If one should keep its old value, store that in Confab, or remove the key there",
                    NameList.of(changed, NAMED_KEYS_MAX));
        }
        if (isClientAboveConfab(sources)) {
            log.warn(
                    "the client of Spring Cloud Config ranks above Confab, as it does with bootstrap.yml, so its values apply"
                            + " until you remove it; compare both with confab migrate --check");
        } else if (changed.isEmpty()) {
            log.info("Confab changes no value that Spring Cloud Config and the application's own files give");
        }
    }

    private static boolean isClientAboveConfab(MutablePropertySources sources) {
        return sources.stream()
                .map(PropertySource::getName)
                .takeWhile(name -> !name.equals(ConfabPropertySource.NAME))
                .anyMatch(MARKERS::contains);
    }
}
