package dev.confab.guarantees;

import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.LayeredMap;
import dev.confab.openfeature.ConfabProvider;
import dev.confab.watch.Subscription;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.EventDetails;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.ProviderEvent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** The node under test, with all {@link Ways} open that it has. Thread-safe. */
final class Application implements AutoCloseable {

    static final String PARENT = "prod";
    static final String NAMESPACE = "prod/shop";

    private final Confab confab;
    private final ConfigMap map;
    private final LayeredMap layers;
    private final @Nullable ConfigurableApplicationContext context;
    private final OpenFeatureAPI openFeature = OpenFeatureAPI.createIsolated();
    private final Client features = openFeature.getClient();
    private final ExecutorService executor = Executors.newFixedThreadPool(2);
    private final Map<Way, Way.Reader> readers = new LinkedHashMap<>();

    private Application(Confab confab, @Nullable ConfigurableApplicationContext context) {
        this.confab = confab;
        this.map = confab.map(NAMESPACE);
        this.layers = confab.layered(NAMESPACE.split("/", -1));
        this.context = context;
    }

    /** Starts a node, and binds its settings without waiting for it. */
    static Application plain(ConfabOptions options) {
        return new Application(Confab.start(options), null).open(Way.Kind.WITHOUT_SPRING);
    }

    /** Starts a Spring Boot application, which starts its node and waits for it. */
    static Application spring(Map<String, Object> properties) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Beans.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .registerShutdownHook(false)
                .properties(properties)
                .run();
        return new Application(context.getBean(Confab.class), context).open(Way.Kind.ALL);
    }

    private Application open(Set<Way.Kind> kinds) {
        Ways.ALL.stream()
                .filter(way -> kinds.contains(way.kind()))
                .forEach(way -> readers.put(way, way.open().apply(this, way.key())));
        return this;
    }

    Map<Way, Way.Reader> readers() {
        return readers;
    }

    Confab confab() {
        return confab;
    }

    ConfigMap map() {
        return map;
    }

    LayeredMap layers() {
        return layers;
    }

    /** Waits until maps show that write, but not for settings. Returns the revision that maps show. */
    long awaitInMaps(Timeline.Written written) {
        return await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(
                        () -> confab.token().revision(),
                        shown -> shown >= written.token().revision());
    }

    /** For listeners that have an executor of their own. */
    Executor executor() {
        return executor;
    }

    void setProviderAndWait() {
        openFeature.setProviderAndWait(new ConfabProvider(layers));
    }

    Client features() {
        return features;
    }

    Subscription onFlagsChanged(Consumer<EventDetails> handler) {
        openFeature.onProviderConfigurationChanged(handler);
        return () -> openFeature.removeHandler(ProviderEvent.PROVIDER_CONFIGURATION_CHANGED, handler);
    }

    Environment environment() {
        return Objects.requireNonNull(context).getEnvironment();
    }

    Beans beans() {
        return Objects.requireNonNull(context).getBean(Beans.class);
    }

    @Override
    public void close() {
        openFeature.shutdown();
        if (context != null) {
            context.close();
        }
        confab.close();
        executor.shutdown();
    }
}
