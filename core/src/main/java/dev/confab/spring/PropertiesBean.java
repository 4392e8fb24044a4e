package dev.confab.spring;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** A {@code @ConfigurationProperties} bean. It takes changed properties all or none: a fresh instance has to bind and be valid first. */
final class PropertiesBean implements Updatable {

    private static final Logger LOG = LoggerFactory.getLogger(PropertiesBean.class);

    private final PropertiesDefinition definition;
    private final Object bean;
    private final LiveInstances lives;
    private @Nullable ChangedProperties missed; // what it could not take until now

    PropertiesBean(PropertiesDefinition definition, Object bean, LiveInstances lives) {
        this.definition = definition;
        this.bean = bean;
        this.lives = lives;
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return changed.isTouched(definition.prefix());
    }

    @Override
    public boolean update(ChangedProperties changed) {
        if (definition.isMadeByMethod()) {
            LOG.warn("{} keeps its values until the next start, as a @Bean method makes it: {} changed", this, changed);
            return true;
        }
        ChangedProperties all = missed == null ? changed : changed.and(missed);
        missed = all;
        Object fresh = definition.bind();
        missed = null;
        if (!definition.isConstructorBound()) {
            new PropertyCopier(all, (name, e) -> miss(all, name, e)).copy(fresh, bean, definition.prefix());
        } else if (isUsed() && !fresh.equals(bean)) {
            LOG.warn(
                    "{} keeps its values, as its constructor sets them: {} changed. Inject Live<{}> in its place",
                    this,
                    changed,
                    definition.type().getSimpleName());
        }
        return missed == null;
    }

    private void miss(ChangedProperties changed, ConfigurationPropertyName name, RuntimeException e) {
        LOG.warn("{} keeps its old value of {}: {}", this, name, BindFailure.reason(e));
        missed = changed;
    }

    /** The container makes it also if all that need its values take them from {@link Live}. */
    private boolean isUsed() {
        return !lives.contains(definition.type())
                || definition.context().getBeanFactory().getDependentBeans(definition.beanName()).length > 0;
    }

    @Override
    public String toString() {
        return definition.toString();
    }
}
