package dev.confab.spring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Brings changed properties to the beans of one application context, and knows which of them they take only at a start. No bean is made
 * for that: a lazy one is bound when it is needed, and so is each instance of a prototype. Confined to one change at a time.
 */
final class ContextBeans {

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final PropertyChanges changes;
    private final LiveInstances lives;
    private final ContextReads reads;
    private final List<FixedValue> conditions = new ArrayList<>();
    private final Map<String, Bean> known = new ConcurrentHashMap<>();
    private final Map<String, ChangedProperties> missedWhileMade = new ConcurrentHashMap<>();
    private volatile PropertySnapshot properties;

    /**
     * A bean, and what of it takes properties.
     *
     * @param singleton null if it is none, or not made yet
     * @param start the properties that it was made with
     */
    private record Bean(
            @Nullable Object singleton,
            @Nullable PropertiesDefinition definition,
            List<UpdateRunner> updates,
            PropertySnapshot start) {}

    /** @param start the properties that the context was started with */
    ContextBeans(
            ConfigurableApplicationContext context,
            PropertyChanges changes,
            LiveInstances lives,
            PropertySnapshot start) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.changes = changes;
        this.lives = lives;
        this.reads = new ContextReads(beans);
        this.properties = start;
        PropertyCondition.in(beans)
                .forEach((bean, readers) -> readers.forEach(one -> conditions.add(new FixedValue(bean, one, start))));
        findBeans();
    }

    void update(ChangedProperties changed) {
        for (String name : beans.getBeanDefinitionNames()) {
            if (beans.isCurrentlyInCreation(name)) { // a lazy one, which may have read the old values
                missedWhileMade.merge(name, changed, (earlier, later) -> later.and(earlier));
                beans.addSingletonCallback(name, made -> catchUp(name, made));
            }
        }
        findBeans();
        properties = changed.snapshot();
        Map<String, CompletableFuture<Void>> begun = new HashMap<>();
        for (String name : beans.getBeanDefinitionNames()) {
            begun.put(name, update(name, changed, begun));
        }
    }

    /** Updates a bean after those from which it computes values. The future completes when its updates have returned. */
    private CompletableFuture<Void> update(
            String name, ChangedProperties changed, Map<String, CompletableFuture<Void>> begun) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        CompletableFuture<Void> earlier = begun.putIfAbsent(name, done); // ends a cycle
        Bean bean = known.get(name);
        if (earlier != null || bean == null) {
            return earlier != null ? earlier : done;
        }
        done = allOf(reads.sourcesOf(name, properties).stream().map(source -> update(source, changed, begun)))
                .thenCompose(sources -> allOf(bean.updates().stream().map(runner -> runner.begin(changed))));
        begun.put(name, done);
        return done;
    }

    /** The start has shown nothing about the beans that it did not make. */
    void checkUnmade() {
        ChangedProperties all = ChangedProperties.of(properties.keys(), properties);
        known.forEach((name, bean) -> {
            if (bean.singleton() == null && !RefreshScopeBean.isOne(beans, name)) {
                bean.updates().forEach(runner -> runner.update(all));
            }
        });
    }

    private void catchUp(String name, Object made) {
        ChangedProperties missed = missedWhileMade.remove(name);
        if (missed != null) {
            find(name, made).updates().forEach(runner -> runner.update(missed));
        }
    }

    /** The properties after the last change. */
    PropertySnapshot properties() {
        return properties;
    }

    List<PropertyReader> readers() {
        return Stream.concat(reads.all(), conditions.stream().map(FixedValue::reader))
                .toList();
    }

    /** For each bean the keys that it takes only at the next start, and that have another value than it got. */
    SortedMap<String, SortedSet<String>> pendingRestarts() {
        List<FixedValue> fixed = new ArrayList<>(conditions);
        known.forEach((name, bean) -> addFixed(name, bean, fixed));
        return FixedValue.outdated(fixed, properties);
    }

    void close() {
        known.values().forEach(ContextBeans::close);
    }

    private void addFixed(String name, Bean bean, List<FixedValue> fixed) {
        boolean isKept = isPrototypeOfASingleton(name);
        if (bean.singleton() == null && !isKept) {
            return;
        }
        BeanReads own = reads.of(name);
        BiConsumer<String, ValueExpression> add = (user, expression) -> reads.behind(expression, properties)
                .forEach(reader -> fixed.add(new FixedValue(user + " of " + name, reader, bean.start())));
        for (ValuePoint point : own.points()) {
            if (isKept || !point.isSettable()) {
                add.accept("@Value", point.expression());
            } else if (isFactoryOfASingleton(name)) {
                add.accept("a @Bean method", point.expression());
            }
        }
        own.annotations().forEach(value -> add.accept(value.toString(), value.expression()));
        BoundNames bound = own.properties();
        PropertiesDefinition definition = bean.definition();
        if (bound != null && (isKept || isFixed(definition))) {
            fixed.add(new FixedValue(bound.toString(), bound, bean.start()));
        } else if (bound != null && definition != null && definition.hasInitMethod()) {
            fixed.add(new FixedValue("the init method of " + bound, bound, bean.start()));
        }
    }

    /** Then its {@code @Bean} methods may have passed the values of its fields on. */
    private boolean isFactoryOfASingleton(String name) {
        return Stream.of(beans.getDependentBeans(name))
                .filter(made -> beans.containsSingleton(made) && beans.containsBeanDefinition(made))
                .anyMatch(
                        made -> name.equals(beans.getMergedBeanDefinition(made).getFactoryBeanName()));
    }

    private boolean isPrototypeOfASingleton(String name) {
        return beans.getMergedBeanDefinition(name).isPrototype()
                && Stream.of(beans.getDependentBeans(name)).anyMatch(beans::containsSingleton);
    }

    /** Spring Boot's own classes get the new values, but what it has made of them does not. */
    private boolean isFixed(@Nullable PropertiesDefinition definition) {
        if (definition == null) {
            return false;
        }
        boolean isOnlyLive =
                lives.contains(definition.type()) && beans.getDependentBeans(definition.beanName()).length == 0;
        return definition.isMadeByMethod()
                || definition.type().getName().startsWith("org.springframework.")
                || (definition.isConstructorBound() && !isOnlyLive);
    }

    private void findBeans() {
        for (String name : List.copyOf(known.keySet())) {
            if (!beans.containsBeanDefinition(name)) {
                close(known.remove(name));
                reads.forget(name);
            }
        }
        for (String name : beans.getBeanDefinitionNames()) {
            find(name, beans.containsSingleton(name) ? beans.getSingleton(name) : null);
        }
    }

    @SuppressWarnings("ReferenceEquality") // equal beans are not the same bean
    private Bean find(String name, @Nullable Object singleton) {
        return known.compute(name, (same, before) -> {
            if (before != null && before.singleton() == singleton) {
                return before;
            }
            close(before);
            return inspect(name, singleton);
        });
    }

    private Bean inspect(String name, @Nullable Object singleton) {
        Object target = behindProxies(singleton);
        BeanReads own = reads.inspect(name, target);
        BoundNames bound = own.properties();
        PropertiesDefinition definition = target == null ? null : PropertiesDefinition.of(context, name, target);
        List<Updatable> targets = new ArrayList<>();
        if (target != null && definition != null && !definition.isMadeByMethod()) {
            targets.add(new PropertiesBean(definition, target, lives));
        }
        if (bound != null && (target == null || own.isMadeByMethod())) {
            targets.add(new PropertiesCheck(context, bound, own.isMadeByMethod()));
        }
        if (!own.points().isEmpty()) {
            targets.add(new ValueBean(beans, reads, name, target));
        }
        List<AnnotationValue> schedules = own.annotations().stream()
                .filter(value -> value.type() == Scheduled.class)
                .toList();
        if (!schedules.isEmpty()) {
            targets.add(new ScheduleCheck(beans, name, schedules));
        }
        List<UpdateRunner> updates = (RefreshScopeBean.isOne(beans, name)
                        ? Stream.of(new RefreshScopeBean(beans, reads, name, targets))
                        : targets.stream())
                .map(one -> new UpdateRunner(one, changes, context.getClassLoader()))
                .toList();
        return new Bean(singleton, definition, updates, properties);
    }

    private static void close(@Nullable Bean bean) {
        if (bean != null) {
            bean.updates().forEach(UpdateRunner::close);
        }
    }

    private static CompletableFuture<Void> allOf(Stream<CompletableFuture<Void>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    private static @Nullable Object behindProxies(@Nullable Object bean) {
        Object target = bean;
        for (Object next = bean; next != null; next = AopProxyUtils.getSingletonTarget(next)) {
            target = next;
        }
        return target;
    }
}
