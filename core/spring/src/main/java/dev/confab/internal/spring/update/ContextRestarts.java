package dev.confab.internal.spring.update;

import dev.confab.internal.spring.rebind.PropertiesDefinition;
import dev.confab.internal.spring.source.BoundNames;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.LogProperties;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.spring.source.ValueExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.function.SingletonSupplier;

/** Knows which properties the beans of one application context take only at a start. Confined to one change at a time. */
final class ContextRestarts {

    private final ConfigurableListableBeanFactory beans;
    private final ContextReads reads;
    private final LiveInstances lives;
    private final PropertySnapshot start;
    private final List<FixedValue> declared = new ArrayList<>();
    private final Map<String, List<PropertyReader>> copied = new HashMap<>();
    private @Nullable Supplier<Stream<PropertyReader>> knownReaders;
    private @Nullable PoolBean pool;
    private @Nullable Result last;

    /**
     * The pending restarts, and what they depend on.
     *
     * @param version that of the known beans
     * @param isRead whether a fixed value reads a property, or its bean does; one key of a pool or a library decides about others
     * @param counts how many fixed values each bean has
     * @param prototypes they get fixed values when a singleton first uses them
     */
    private record Result(
            SortedMap<String, SortedSet<String>> pending,
            PropertySnapshot properties,
            long version,
            Predicate<ConfigurationPropertyName> isRead,
            Map<String, Integer> counts,
            List<String> prototypes) {}

    ContextRestarts(
            ConfigurableListableBeanFactory beans, ContextReads reads, LiveInstances lives, PropertySnapshot start) {
        this.beans = beans;
        this.reads = reads;
        this.lives = lives;
        this.start = start;
        PropertyCondition.in(beans)
                .forEach((bean, readers) -> readers.forEach(one -> declared.add(new FixedValue(bean, one, start))));
        if (beans.getSingleton(LogProperties.BEAN_NAME) instanceof LogProperties log) {
            declared.add(new FixedValue("LoggingSystem", log, log.start()));
        }
    }

    /** Adds what {@link DefinitionValues} has found for that bean. */
    void addDefinition(String name, Set<ValueExpression> expressions) {
        expressions.stream()
                .flatMap(expression -> reads.behind(expression, start))
                .forEach(reader -> declared.add(FixedValue.possibly("the definition of " + name, reader, start)));
    }

    /** Also reports the {@link BootKeys} that none of those readers takes. One context of an application does that for all. */
    void addBootKeys(Supplier<Stream<PropertyReader>> readers) {
        knownReaders = readers;
    }

    /** Those of conditions, bean definitions and the log. */
    Stream<PropertyReader> readers() {
        return declared.stream().map(FixedValue::reader);
    }

    /** Keeps the last result if the change cannot alter it. Takes the beans that the change may touch, and the version of the known ones. */
    void onChange(ChangedProperties changed, Set<String> asked, Map<String, ContextBeans.Bean> known, long version) {
        Result result = last;
        last = null;
        PropertySnapshot now = changed.snapshot();
        if (result != null
                && result.version() == version
                && now.hasLayoutOf(result.properties())
                && changed.names().stream().noneMatch(result.isRead())
                && Stream.concat(asked.stream(), result.prototypes().stream())
                        .allMatch(name ->
                                fixedValuesOf(name, known.get(name), now).size()
                                        == result.counts().getOrDefault(name, 0))) {
            last = result;
        }
    }

    /** The next call of {@link #pending} looks at all beans again. */
    void forget() {
        last = null;
    }

    /** For each bean the keys that it takes only at the next start, and that have another value than it got. */
    SortedMap<String, SortedSet<String>> pending(
            Map<String, ContextBeans.Bean> known, long version, PropertySnapshot now) {
        if (now.equals(start)) { // so a start reads no bytecode
            return new TreeMap<>();
        }
        if (last == null || last.version() != version) {
            last = find(known, version, now);
        }
        return last.pending();
    }

    private Result find(Map<String, ContextBeans.Bean> known, long version, PropertySnapshot now) {
        List<FixedValue> fixed = new ArrayList<>(declared);
        List<PropertyReader> related = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        SingletonSupplier<CopiedValues> copies = SingletonSupplier.of(() -> new CopiedValues(beans, reads, now));
        copied.keySet().retainAll(known.keySet());
        pool = known.values().stream()
                .flatMap(bean -> Stream.ofNullable(bean.pool()))
                .findAny()
                .orElse(null);
        known.forEach((name, bean) -> {
            if (isInUse(name, bean)) {
                copied.computeIfAbsent(name, first -> copies.obtain().of(name));
            }
            List<FixedValue> own = fixedValuesOf(name, bean, now);
            if (!own.isEmpty()) {
                fixed.addAll(own);
                counts.put(name, own.size());
                Stream.ofNullable(reads.of(name).properties()).forEach(related::add);
            }
        });
        addShared(known, fixed);
        Stream<PropertyReader> readers = Stream.concat(fixed.stream().map(FixedValue::reader), related.stream());
        List<String> prototypes = known.keySet().stream()
                .filter(name -> beans.containsBeanDefinition(name)
                        && beans.getMergedBeanDefinition(name).isPrototype())
                .toList();
        return new Result(
                FixedValue.outdated(fixed, now),
                now,
                version,
                PropertyReader.anyReads(readers, now),
                counts,
                prototypes);
    }

    private void addShared(Map<String, ContextBeans.Bean> known, List<FixedValue> fixed) {
        if (pool != null) {
            fixed.addAll(LoginCopies.of(beans, pool.detailsFromProperties(), known));
        }
        if (knownReaders != null) {
            Stream<PropertyReader> copiers = copied.values().stream().flatMap(List::stream);
            BootKeys unknown =
                    new BootKeys(Stream.concat(knownReaders.get(), copiers).toList());
            fixed.add(FixedValue.possibly(BootKeys.READER, unknown, start));
        }
    }

    private List<FixedValue> fixedValuesOf(String name, ContextBeans.@Nullable Bean bean, PropertySnapshot now) {
        List<FixedValue> fixed = new ArrayList<>();
        if (bean != null && isInUse(name, bean)) {
            addValues(name, bean, now, fixed);
            addProperties(name, bean, fixed);
            copied.getOrDefault(name, List.of())
                    .forEach(reader -> fixed.add(FixedValue.possibly(name, reader, bean.start())));
        }
        return fixed;
    }

    private boolean isInUse(String name, ContextBeans.Bean bean) {
        return bean.singleton() != null || isPrototypeOfASingleton(name) || isListening(name);
    }

    private void addValues(String name, ContextBeans.Bean bean, PropertySnapshot now, List<FixedValue> fixed) {
        BeanReads own = reads.of(name);
        BiConsumer<String, ValueExpression> add = (user, expression) -> reads.behind(expression, now)
                .forEach(reader -> fixed.add(new FixedValue(user + " of " + name, reader, bean.start())));
        for (ValuePoint point : own.points()) {
            if (bean.singleton() == null || !point.isSettable()) {
                add.accept("@Value", point.expression());
            } else if (isFactoryOfASingleton(name)) {
                add.accept("a @Bean method", point.expression());
            }
        }
        own.annotations().forEach(value -> add.accept(value.toString(), value.expression()));
    }

    private void addProperties(String name, ContextBeans.Bean bean, List<FixedValue> fixed) {
        BoundNames bound = reads.of(name).properties();
        if (bound == null) {
            return;
        }
        PropertiesDefinition definition = bean.definition();
        LibraryBean library = bean.library();
        PropertyReader keys = library == null ? bound : library.fixedKeys(bean.start());
        if (pool != null && pool.isConfiguredBy(name, bound)) {
            fixed.addAll(pool.fixedPartsOf(new FixedValue(bound.toString(), keys, bean.start())));
        } else if (bean.singleton() == null || isFixed(definition) || MessageListeners.areInjectedInto(beans, name)) {
            fixed.add(new FixedValue(bound.toString(), keys, bean.start()));
        } else if (library != null) {
            fixed.add(FixedValue.possibly(bound.toString(), keys, bean.start()));
        } else if (definition != null && definition.hasInitMethod()) {
            fixed.add(new FixedValue("the init method of " + bound, keys, bean.start()));
        }
        GatewayRoutes.migratedKeys(bound)
                .ifPresent(old -> fixed.add(FixedValue.possibly(bound.toString(), old, start)));
    }

    /** Then its {@code @Bean} methods may have passed the values of its fields on. */
    private boolean isFactoryOfASingleton(String name) {
        return Stream.of(beans.getDependentBeans(name))
                .filter(made -> isLasting(made) && beans.containsBeanDefinition(made))
                .anyMatch(
                        made -> name.equals(beans.getMergedBeanDefinition(made).getFactoryBeanName()));
    }

    private boolean isPrototypeOfASingleton(String name) {
        return beans.getMergedBeanDefinition(name).isPrototype()
                && Stream.of(beans.getDependentBeans(name)).anyMatch(this::isLasting);
    }

    private boolean isLasting(String name) {
        return beans.containsSingleton(name) || (beans.containsBeanDefinition(name) && isListening(name));
    }

    /** A consumer keeps its instance of a prototype or of the refresh scope until the application ends. */
    private boolean isListening(String name) {
        return RefreshScopeBean.isKept(beans, name)
                || (beans.getMergedBeanDefinition(name).isPrototype() && MessageListeners.areMadeWith(beans, name));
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
}
