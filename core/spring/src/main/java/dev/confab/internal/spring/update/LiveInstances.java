package dev.confab.internal.spring.update;

import dev.confab.internal.spring.rebind.PropertiesDefinition;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.ExactExpressions;
import dev.confab.internal.spring.source.PropertyChanges;
import dev.confab.internal.spring.source.SecretProperties;
import dev.confab.internal.spring.source.StoredTexts;
import dev.confab.spring.Live;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/** Makes and injects the {@link Live} of each properties type that somebody asks for. Thread-safe. */
public final class LiveInstances implements BeanFactoryPostProcessor, PriorityOrdered {

    private final ConfigurableApplicationContext context;
    private final PropertyChanges changes;
    private final Map<Class<?>, Instance> instances = new ConcurrentHashMap<>();

    private record Instance(LiveProperties live, UpdateRunner updates) {}

    public LiveInstances(ConfigurableApplicationContext context, PropertyChanges changes) {
        this.context = context;
        this.changes = changes;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE; // others may add to the resolver that is set here
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        SecretValueCheck secrets = new SecretValueCheck(beans, new SecretProperties(context.getEnvironment(), changes));
        beans.addBeanPostProcessor(secrets);
        UnaryOperator<String> marker = UnaryOperator.identity();
        if (changes instanceof ConfabPropertySource source && source.isExact()) {
            Supplier<Configurers> configurers = SingletonSupplier.of(() -> new Configurers(context));
            marker = text -> ExactExpressions.areIn(beans)
                    ? new StoredTexts(source, configurers.get().sources()).mark(text)
                    : text;
        }
        ((DefaultListableBeanFactory) beans)
                .setAutowireCandidateResolver(new LiveInjection(beans, this, secrets, marker));
    }

    /**
     * Returns the one of that type.
     *
     * @throws RuntimeException if it is no properties type, or a property is missing or invalid
     */
    public Live<?> of(Class<?> type) {
        LiveProperties live = instances.computeIfAbsent(type, this::create).live();
        changes.atOneRevision(live::start); // after updates know it, so that it misses none
        return live;
    }

    /** Lets Spring Boot's binder and the annotations get an escaped placeholder as text. Has to be called after the configurers have run. */
    public void keepEscapes() {
        if (changes instanceof ConfabPropertySource source && source.isExact()) {
            new Configurers(context).resolveOnlyOnce();
        }
    }

    boolean contains(Class<?> type) {
        return instances.containsKey(type);
    }

    void update(ChangedProperties changed) {
        instances.values().forEach(instance -> instance.updates().update(changed));
    }

    private Instance create(Class<?> type) {
        PropertiesDefinition definition = PropertiesDefinition.of(context, type);
        // The context of a test may lack Boot's binder. Added this late, it binds no other bean.
        ConfigurationPropertiesBindingPostProcessor.register((DefaultListableBeanFactory) context.getBeanFactory());
        LiveProperties live = new LiveProperties(definition);
        return new Instance(live, new UpdateRunner(live, changes, context.getClassLoader()));
    }
}
