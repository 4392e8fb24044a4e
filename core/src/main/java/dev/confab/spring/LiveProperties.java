package dev.confab.spring;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The newest valid instance of a {@code @ConfigurationProperties} type. Thread-safe. */
final class LiveProperties implements Live<Object>, Updatable {

    private final PropertiesDefinition definition;
    private volatile @Nullable Object present;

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
            present = definition.bind();
        }
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return changed.isTouched(definition.prefix());
    }

    @Override
    public synchronized boolean update(ChangedProperties changed) {
        present = definition.bind();
        return true;
    }

    @Override
    public String toString() {
        return "Live<" + definition.type().getSimpleName() + "> (" + definition.prefix() + ")";
    }
}
