package dev.confab.spring;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;

/** A bean with fields or setters that have {@code @Value}. */
record ValueBean(AutowireCapableBeanFactory beans, String beanName, Object bean, List<ValuePoint> points)
        implements Updatable {

    private static final Logger LOG = LoggerFactory.getLogger(ValueBean.class);

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return points.stream().anyMatch(point -> changed.isMentionedIn(point.expression()));
    }

    @Override
    public boolean update(ChangedProperties changed) {
        boolean isTaken = true;
        for (ValuePoint point : points) {
            if (changed.isMentionedIn(point.expression())) {
                try {
                    point.inject(beans, beanName, bean);
                } catch (RuntimeException e) {
                    LOG.warn("{} keeps its old value of {}: {}", this, point, BindFailure.reason(e));
                    isTaken = false;
                }
            }
        }
        return isTaken;
    }

    @Override
    public String toString() {
        return "@Value of " + beanName;
    }
}
