package dev.confab.internal.quarkus;

import dev.confab.Confab;
import dev.confab.internal.framework.HealthReport;
import dev.confab.metrics.ConfabMeterBinder;
import dev.confab.quarkus.Live;
import dev.confab.quarkus.PropertiesChangedEvent;
import dev.confab.settings.Flags;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quarkus.runtime.ExecutionMode;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Singleton;
import java.lang.reflect.Member;
import java.lang.reflect.ParameterizedType;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.jspecify.annotations.Nullable;

/** Connects the node with CDI. The build adds a nested bean only if the application has its extension. */
@Singleton
class ConfabBeans {

    /** A bean that is created for each request gets the same one again. */
    private final Map<Handle, Live<?>> handles = new ConcurrentHashMap<>();

    private record Handle(@Nullable Member target, Class<?> type, String prefix) {}

    @Produces
    @Singleton
    Confab confab() {
        return node().orElseThrow(
                        () -> new IllegalStateException(
                                "there is no node without confab.namespace, with confab.enabled=false, or during static initialization"));
    }

    /** An alternative, since a map that the application produces is a {@code Flags} too. A test's {@code @Mock} has priority 1. */
    @Produces
    @Alternative
    @Priority(0)
    @ApplicationScoped
    Flags flags() {
        if (ExecutionMode.current() == ExecutionMode.STATIC_INIT) {
            throw new IllegalStateException(
                    "there are no flags during static initialization; get the flag when it is first needed");
        }
        return NodeStarter.running().map(Application::flags).orElseGet(() -> Flags.of(Map.of()));
    }

    @Produces
    @SuppressWarnings("unchecked")
    <T> Live<T> live(InjectionPoint point) {
        Class<T> type = (Class<T>) ((ParameterizedType) point.getType()).getActualTypeArguments()[0];
        String prefix = Optional.ofNullable(point.getAnnotated())
                .map(target -> target.getAnnotation(ConfigMapping.class))
                .filter(own -> !own.prefix().isEmpty())
                .orElse(type.getAnnotation(ConfigMapping.class))
                .prefix();
        return (Live<T>) handles.computeIfAbsent(
                new Handle(point.getMember(), type, prefix), any -> new LiveMapping<>(type, prefix));
    }

    /** Before the scheduler starts. */
    void beforeStart(@Observes @Priority(Integer.MIN_VALUE) StartupEvent event, Instance<Use.Finder> finders) {
        NodeStarter.running()
                .ifPresent(application -> application.addUses(
                        finders.stream().flatMap(Use.Finder::uses).toList()));
    }

    void afterStart(
            @Observes @Priority(Integer.MAX_VALUE) StartupEvent event,
            SmallRyeConfig config,
            Event<PropertiesChangedEvent> changes) {
        NodeStarter.running()
                .ifPresent(application -> application.follow(config, change -> {
                    var unused = changes.fireAsync(change); // ArC logs the failures of these observers
                    changes.fire(change);
                }));
    }

    void onStop(@Observes @Priority(Integer.MIN_VALUE) ShutdownEvent event) {
        NodeStarter.running().ifPresent(Application::stopFollowing);
    }

    static Optional<Confab> node() {
        return NodeStarter.running().map(Application::confab);
    }

    @Liveness
    @Singleton
    static class Health implements HealthCheck {
        @Override
        public HealthCheckResponse call() {
            HealthReport report = node().map(HealthReport::of).orElse(new HealthReport(true, Map.of()));
            var response = HealthCheckResponse.named("confab").status(report.isUp());
            report.details().forEach((name, value) -> response.withData(name, value.toString()));
            return response.build();
        }
    }

    @Singleton
    static class Meters implements MeterBinder {
        @Override
        public void bindTo(MeterRegistry registry) {
            node().ifPresent(confab -> new ConfabMeterBinder(confab).bindTo(registry));
        }
    }
}
