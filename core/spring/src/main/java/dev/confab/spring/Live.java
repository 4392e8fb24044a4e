package dev.confab.spring;

import java.util.function.Supplier;

/**
 * The present values of a {@code @ConfigurationProperties} type. If one of its properties changes, a new instance takes the place of the
 * old one, so values that belong together are never mixed. For every such type, records and others that are bound by their constructor
 * included: ask for a {@code Live<HttpProperties>} in place of {@code HttpProperties}. In a test of a class that takes one, a lambda will
 * do.
 */
@FunctionalInterface
public interface Live<T> extends Supplier<T> {

    /** The newest instance that could be bound and is valid. Does not block. Keep it as long as its values have to agree. */
    @Override
    T get();
}
