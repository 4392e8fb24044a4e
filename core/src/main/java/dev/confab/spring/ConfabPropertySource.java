package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.watch.Delivery;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.EnumerablePropertySource;

/** The layers of a node as properties. Reads them directly, so each look-up has the present value. Thread-safe. */
final class ConfabPropertySource extends EnumerablePropertySource<LayeredMap>
        implements OriginLookup<String>, PropertyChanges, AutoCloseable {

    /** Its name in the environment. */
    static final String NAME = "confab";

    private static final Logger LOG = LoggerFactory.getLogger(ConfabPropertySource.class);

    private final List<Consumer<Set<String>>> listeners = new CopyOnWriteArrayList<>();

    @SuppressWarnings("ThreadLocalUsage") // a thread may be held at one revision here and not in another context
    private final ThreadLocal<Revision> pinned = new ThreadLocal<>();

    private final BeanCheck beanCheck;
    private final Subscription subscription;
    private volatile String[] names = {};

    /** What a thread reads while it is held at one revision. */
    private static final class Revision {
        private final Map<String, String> values;
        private final String[] names;

        Revision(Map<String, String> values) {
            this.values = values;
            this.names = namesOf(values);
        }
    }

    ConfabPropertySource(Confab confab, LayeredMap layers) {
        super(NAME, layers);
        this.beanCheck = new BeanCheck(confab, layers);
        this.subscription = layers.listen(Watch.namespace().mode(Delivery.LATEST), this::onChange);
        updateNames();
    }

    @Override
    public @Nullable Object getProperty(String name) {
        Revision revision = pinned.get();
        return revision == null ? source.get(name).orElse(null) : revision.values.get(name);
    }

    @Override
    public boolean containsProperty(String name) {
        return getProperty(name) != null;
    }

    /** The same array until a key comes or goes: Spring Boot compares it at each look-up, and maps all names anew if it differs. */
    @Override
    public String[] getPropertyNames() {
        Revision revision = pinned.get();
        return revision == null ? names : revision.names;
    }

    @Override
    public @Nullable Origin getOrigin(String name) {
        return containsProperty(name) ? new LayerOrigin(source, name) : null;
    }

    @Override
    public void listen(Consumer<Set<String>> listener) {
        listeners.add(listener);
    }

    @Override
    public void atOneRevision(Runnable action) {
        pinned.set(new Revision(source.toMap()));
        try {
            action.run();
        } finally {
            pinned.remove();
        }
    }

    @Override
    public void onUpdate(ChangedProperties changed, CompletableFuture<Boolean> isTaken) {
        beanCheck.onUpdate(changed, isTaken);
    }

    /** Ends the calls of listeners. Reads go on. */
    @Override
    public void close() {
        subscription.close();
        beanCheck.close();
    }

    private void onChange(WatchEvent event) {
        if (event.changes().stream().anyMatch(change -> change.oldValue().isEmpty() || change.isRemoval())) {
            updateNames();
        }
        Set<String> changed = new TreeSet<>(event.keys());
        for (Consumer<Set<String>> listener : listeners) {
            try {
                listener.accept(changed);
            } catch (RuntimeException e) {
                LOG.warn("could not bring {} changed properties to the beans of this application", changed.size(), e);
            }
        }
    }

    private synchronized void updateNames() {
        String[] now = namesOf(source.toMap());
        if (!Arrays.equals(names, now)) {
            names = now;
        }
    }

    private static String[] namesOf(Map<String, String> values) {
        return values.keySet().toArray(String[]::new);
    }
}
