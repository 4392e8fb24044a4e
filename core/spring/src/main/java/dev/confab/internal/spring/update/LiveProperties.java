package dev.confab.internal.spring.update;

import dev.confab.internal.spring.rebind.BoundValue;
import dev.confab.internal.spring.rebind.PropertiesDefinition;
import dev.confab.internal.spring.rebind.TrialBinding;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.spring.Live;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.MutablePropertySources;

/** The newest valid instance of a {@code @ConfigurationProperties} type. Thread-safe. */
final class LiveProperties implements Live<Object>, Updatable {

    private final PropertiesDefinition definition;
    private volatile @Nullable Object present;
    private BoundValue bound = BoundValue.NONE;
    private @Nullable ChangedProperties missed; // what it could not take until now

    LiveProperties(PropertiesDefinition definition) {
        this.definition = definition;
    }

    @Override
    public Object get() {
        return Objects.requireNonNull(present);
    }

    /** Binds the first instance, if there is none yet. @throws RuntimeException if a property is missing or invalid */
    synchronized void start() {
        if (present == null) {
            bind(ChangedProperties.of(Set.of(), new MutablePropertySources()));
        }
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return changed.isTouched(definition.prefix());
    }

    @Override
    public synchronized boolean update(ChangedProperties changed) {
        missed = missed == null ? changed : changed.and(missed);
        bind(missed);
        missed = null;
        return true;
    }

    private void bind(ChangedProperties changed) {
        bound = new TrialBinding(definition, bound, changed, null).run();
        present = bound.value();
    }

    @Override
    public String toString() {
        return "Live<" + definition.type().getSimpleName() + "> (" + definition.prefix() + ")";
    }
}
