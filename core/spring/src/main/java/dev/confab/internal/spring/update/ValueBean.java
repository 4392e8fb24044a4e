package dev.confab.internal.spring.update;

import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.BoundNames;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.spring.source.ValueExpression;
import dev.confab.internal.text.Log;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * A bean with {@code @Value}. Fields and setters get the new values. For other parameters, and for a bean that is no singleton or not made
 * yet, the values are only converted: a bad one would fail the next instance.
 */
final class ValueBean implements Updatable {

    private static final String ITEMS =
            "expected one text for a placeholder, found the items of %s; store the list as a text with commas, or bind it with @ConfigurationProperties";

    private static final Log LOG = SpringLog.of(ValueBean.class);

    private final ConfigurableListableBeanFactory beans;
    private final ContextReads reads;
    private final Predicate<String> bringsCode;
    private final String name;
    private final @Nullable Object bean;
    private final List<ValuePoint> points;
    private final Map<ValuePoint, Failure> failures = new LinkedHashMap<>();

    /** The texts of Confab from which each point has its value. */
    private final Map<ValuePoint, List<ConfigurationPropertyName>> texts = new HashMap<>();

    /** @param bringsCode whether Spring would run a value of Confab for that text of a {@code @Value} */
    ValueBean(
            ContextReads reads,
            Predicate<String> bringsCode,
            String name,
            @Nullable Object bean,
            PropertySnapshot start) {
        this.beans = reads.beans();
        this.bringsCode = bringsCode;
        this.reads = reads;
        this.name = name;
        this.bean = bean;
        this.points = reads.of(name).points();
        points.forEach(point -> recordTextsAndWarn(point, start));
    }

    @Override
    public Stream<ConfigurationPropertyName> roots(PropertySnapshot properties) {
        return points.stream().flatMap(point -> point.expression().roots(properties));
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return points.stream().anyMatch(point -> isTouched(point, changed));
    }

    @Override
    public boolean update(ChangedProperties changed) {
        for (ValuePoint point : points) {
            if (isTouched(point, changed)) {
                String reason = tryUpdate(point, changed.snapshot());
                if (reason == null) {
                    failures.remove(point);
                } else {
                    LOG.warn("{} keeps its old value of {}: {}", this, point, reason);
                    failures.put(point, new Failure(cause -> isTouched(point, cause), reason));
                }
            }
        }
        return failures.isEmpty();
    }

    /** Returns why the point keeps its old value; null if it does not. */
    private @Nullable String tryUpdate(ValuePoint point, PropertySnapshot properties) {
        for (ConfigurationPropertyName lost : unreadableLists(point, properties)) {
            if (texts.getOrDefault(point, List.of()).contains(lost)) {
                return String.format(Locale.ROOT, ITEMS, lost);
            }
        }
        try {
            update(point, properties);
            recordTextsAndWarn(point, properties);
            return null;
        } catch (RuntimeException | Error e) {
            Retry.rethrowShortage(e);
            return BindFailure.reason(e);
        }
    }

    private void recordTextsAndWarn(ValuePoint point, PropertySnapshot properties) {
        texts.put(
                point,
                properties.lookupsFor(point.expression().text()).stream()
                        .filter(properties::isTextOfConfab)
                        .toList());
        unreadableLists(point, properties)
                .forEach(list -> LOG.warn(
                        "{} does not get the list for {}: {}", this, point, String.format(Locale.ROOT, ITEMS, list)));
    }

    /** The lists that the point's placeholders name and cannot read. */
    private List<ConfigurationPropertyName> unreadableLists(ValuePoint point, PropertySnapshot properties) {
        return properties.lookupsFor(point.expression().text()).stream()
                .filter(list -> properties.isItemsOfConfab(list) && !isOverwritten(point, properties))
                .toList();
    }

    private void update(ValuePoint point, PropertySnapshot properties) {
        if (bean != null && point.isSettable() && !isOverwritten(point, properties)) {
            point.set(bean, point.resolve(beans, name));
        } else if (canCheck(point.expression(), properties)
                && !bringsCode.test(point.expression().text())) {
            point.resolve(beans, name);
        }
    }

    /** A start binds {@code @ConfigurationProperties} after it has injected {@code @Value}. */
    private boolean isOverwritten(ValuePoint point, PropertySnapshot properties) {
        BoundNames bound = reads.of(name).properties();
        if (bound == null) {
            return false;
        }
        ConfigurationPropertyName property = bound.prefix().append(ChangedProperties.nameOf(point.property()));
        return bound.typeOf(property) != null && properties.has(property);
    }

    /** An expression is not run just to check it if it calls other beans, or may use objects of a scope, such as the request. */
    private boolean canCheck(ValueExpression expression, PropertySnapshot properties) {
        BeanDefinition definition = beans.getMergedBeanDefinition(name);
        boolean isPlainScope =
                definition.isSingleton() || definition.isPrototype() || RefreshScopeBean.isInScope(beans, name);
        return isPlainScope ? reads.namedBy(expression, properties).isEmpty() : !expression.hasCode(properties);
    }

    @Override
    public List<Failure> failures() {
        return List.copyOf(failures.values());
    }

    private boolean isTouched(ValuePoint point, ChangedProperties changed) {
        return reads.behind(point.expression(), changed.snapshot()).anyMatch(reader -> reader.isTouchedBy(changed));
    }

    @Override
    public String toString() {
        return "@Value of " + name;
    }
}
