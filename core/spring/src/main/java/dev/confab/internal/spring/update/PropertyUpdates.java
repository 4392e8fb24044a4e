package dev.confab.internal.spring.update;

import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.framework.RestartKeys;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.settings.BeanRejections.Failure;
import dev.confab.internal.spring.source.ApplicationBeans;
import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.ExactExpressions;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.spring.source.ValueExpression;
import dev.confab.internal.text.Log;
import dev.confab.internal.usage.HiddenKeys;
import dev.confab.spring.Live;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.PriorityOrdered;

/**
 * Brings changed properties to an application: to its log levels, to each {@link Live}, and to the beans of its context and of those below
 * it. Listens before the first bean is bound, and begins when all are. Thread-safe.
 */
public final class PropertyUpdates
        implements BeanFactoryPostProcessor, ApplicationListener<ApplicationContextEvent>, PriorityOrdered {

    private static final Log LOG = SpringLog.of(PropertyUpdates.class);

    private final ConfigurableApplicationContext context;
    private final ConfabPropertySource source;
    private final LiveInstances lives;
    private final Map<ConfigurableApplicationContext, Running> contexts = new LinkedHashMap<>();
    private final Set<String> missed =
            new HashSet<>(); // what changed before all beans were bound, or did not reach them
    private final Map<ChangeEvents, Set<ChangeEvents.Key>> events =
            new LinkedHashMap<>(); // outlast an update that is cut short
    private Map<String, Set<ValueExpression>> definitions = Map.of();
    private @Nullable LayeredValues start;
    private @Nullable UpdateRunner levels;

    private record Running(ContextBeans beans, RestartKeys restarts, ValueReports reports, ChangeEvents events) {}

    public PropertyUpdates(ConfigurableApplicationContext context, ConfabPropertySource source, LiveInstances lives) {
        this.context = context;
        this.source = source;
        this.lives = lives;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        source.listen(this::onChange);
        start = source.takeStart();
        definitions = DefinitionValues.in(beans);
        if (beans.containsBean(LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME) && !isBelowAnother()) {
            LogLevels target = new LogLevels(
                    context.getEnvironment(),
                    beans.getBean(LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME, LoggingSystem.class),
                    beans.getBean(LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME, LoggerGroups.class));
            levels = new UpdateRunner(target, source, context.getClassLoader());
            PropertySnapshot properties =
                    new PropertySnapshot(context.getEnvironment().getPropertySources());
            Set<String> all = new HashSet<>(properties.keys());
            all.add("logging.level"); // Boot set them before there was a node
            levels.update(ChangedProperties.of(all, properties));
        }
    }

    @Override
    public synchronized void onApplicationEvent(ApplicationContextEvent event) {
        ConfigurableApplicationContext of = (ConfigurableApplicationContext) event.getApplicationContext();
        contexts.values().forEach(each -> each.beans().restarts().forget()); // the readers of all contexts count
        if (event instanceof ContextClosedEvent) {
            Running closed = contexts.remove(of);
            if (closed != null) {
                closed.beans().close();
                closed.reports().close();
                closed.events().close();
                source.beans().remove(closed);
            }
        } else if (event instanceof ContextRefreshedEvent
                && !contexts.containsKey(of)
                && of.getBean(PropertyUpdates.class) == this) {
            onRefreshed(of);
        }
    }

    private void onRefreshed(ConfigurableApplicationContext of) {
        if (source.isExact() && !ExactExpressions.areIn(of.getBeanFactory())) {
            ExactExpressions.addToActive(of, source);
        }
        boolean isOwn = of.equals(context);
        LayeredValues values = isOwn && start != null ? start : source.beans().values();
        Running parent = contexts.get(of.getParent());
        ContextBeans beans = new ContextBeans(of, source, lives, values, parent == null ? null : parent.beans());
        Running running = new Running(
                beans,
                new RestartKeys(values, SpringLog.of(RestartKeys.class)),
                new ValueReports(of, source, beans.configurers()),
                new ChangeEvents(of, source, beans::version));
        if (isOwn) {
            definitions.forEach(running.beans().restarts()::addDefinition);
            running.beans()
                    .restarts()
                    .addBootKeys(() -> contexts.values().stream().flatMap(each -> each.beans().readers().stream()));
        }
        contexts.put(of, running);
        running.beans().checkUnmade();
        publish(running);
        if (isOwn) {
            start = null;
            HiddenKeys.log(
                    LOG,
                    source.beans()
                            .hiders(values.namespaces().get(0), values.values().keys()));
            missed.addAll(
                    running.beans().snapshot().keysChangedSince(running.beans().properties()));
            if (!missed.isEmpty()) {
                onChange(Set.of());
            }
        }
    }

    /** The loggers are those of the context above too. */
    private boolean isBelowAnother() {
        ApplicationContext parent = context.getParent();
        return parent != null && parent.getBeanProvider(PropertyUpdates.class).getIfAvailable() != null;
    }

    private synchronized void onChange(Set<String> keys) {
        missed.addAll(keys);
        if (!contexts.containsKey(context)) {
            return;
        }
        try {
            source.atOneRevision(this::update);
            missed.clear();
            source.onFailures(this, List.of());
        } catch (RuntimeException | Error e) {
            Retry.rethrowShortage(e);
            LOG.warn(
                    "could not bring {} changed properties to the beans of this application: {}",
                    missed.size(),
                    BindFailure.reason(e));
            Set<String> all = Set.copyOf(missed);
            source.onFailures(this, List.of(new Failure("the application", all, all, BindFailure.reason(e))));
        }
    }

    /** Also adds to {@link #missed} what has changed after the notification, since the next event names that too. */
    private Map<ConfigurableApplicationContext, PropertySnapshot> takeSnapshots() {
        Map<ConfigurableApplicationContext, PropertySnapshot> snapshots = new HashMap<>();
        contexts.forEach((each, running) -> {
            PropertySnapshot now = running.beans().snapshot();
            snapshots.put(each, now);
            missed.addAll(now.keysChangedOrMovedSince(running.beans().properties()));
        });
        return snapshots;
    }

    private void update() {
        Map<ConfigurableApplicationContext, PropertySnapshot> snapshots = takeSnapshots();
        ChangedProperties changed = ChangedProperties.of(missed, Objects.requireNonNull(snapshots.get(context)));
        if (levels != null) {
            levels.update(changed);
        }
        lives.update(changed);
        contexts.forEach((each, running) -> {
            ChangedProperties own = each.equals(context)
                    ? changed
                    : ChangedProperties.of(missed, Objects.requireNonNull(snapshots.get(each)));
            ChangeEvents.addDifferences(
                    running.beans().properties(),
                    own.snapshot(),
                    events.computeIfAbsent(running.events(), to -> new HashSet<>()));
            running.beans().update(own);
            publish(running);
        });
        CompletableFuture<Void> updated =
                CompletableFuture.allOf(source.beans().updated(), source.beans().whenSettingsShown());
        events.forEach((to, differing) -> to.publishAfter(updated, differing));
        events.clear();
    }

    private void publish(Running running) {
        List<PropertyReader> readers = new ArrayList<>(running.beans().readers());
        if (levels != null) {
            readers.add(LogLevels.READER);
        }
        running.reports().update(readers, running.beans().properties());
        List<PendingRestart> restarts = running.restarts()
                .update(running.beans().pendingRestarts(), source.beans().values());
        source.beans()
                .put(
                        running,
                        new ApplicationBeans.Context(readers, running.beans().properties(), restarts));
    }
}
