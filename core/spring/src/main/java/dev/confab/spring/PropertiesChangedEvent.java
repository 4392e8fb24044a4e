package dev.confab.spring;

import dev.confab.internal.spring.source.ChangedProperties;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationEvent;

/**
 * Published after the beans of an application context have taken a change, or rejected it. Listeners run one after the other on a
 * dedicated thread, and delay no update; changes that arrive meanwhile come together in the next event. Immutable.
 */
public final class PropertiesChangedEvent extends ApplicationEvent {

    private static final long serialVersionUID = 1L;

    private final String[] keys;
    private final String[] movedKeys;

    /** Makes an event, such as for a test of a listener. Confab gives it the application context as its source. */
    public PropertiesChangedEvent(Object source, Collection<String> keys) {
        this(source, keys, Set.of());
    }

    /** Makes an event in which properties have also moved. */
    public PropertiesChangedEvent(Object source, Collection<String> keys, Collection<String> movedKeys) {
        super(source);
        this.movedKeys = new TreeSet<>(movedKeys).toArray(String[]::new);
        this.keys = new TreeSet<>(keys).toArray(String[]::new);
    }

    /** Returns the properties whose effective value came, went or changed, also through a placeholder. They are sorted, and spelled as in their sources. */
    public Set<String> keys() {
        return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(keys)));
    }

    /** Returns the fewest properties of Confab whose moves explain its new order, sorted. A move is no change for {@link #keys} and {@link #hasChanged}. */
    public Set<String> movedKeys() {
        return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(movedKeys)));
    }

    /** Returns whether that property changed, or one below it. Any spelling counts, so {@code pool} covers {@code pool.maxSize}. */
    public boolean hasChanged(String name) {
        ConfigurationPropertyName asked = ChangedProperties.nameOf(name);
        return Stream.of(keys)
                .map(ChangedProperties::nameOf)
                .anyMatch(key -> asked.equals(key) || asked.isAncestorOf(key));
    }
}
