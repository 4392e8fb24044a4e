package dev.confab.internal.watch;

import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Rejection;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys whose change made a listener throw. They count like those that settings and beans reject. Thread-safe. */
public final class ListenerRejections {

    /** How many keys are kept for one listener. Beyond that, those that it rejected first are forgotten. */
    public static final int KEPT_MAX = 1_000;

    /** How many keys of one listener are listed, so that a large import does not crowd out all other rejections. */
    public static final int LISTED_MAX = 20;

    private final LongFunction<Optional<String>> authors;
    private final Consumer<Rejection> onRejected;
    private final Set<RejectedKeys> rejecting = ConcurrentHashMap.newKeySet();

    /**
     * @param authors who wrote a revision
     * @param onRejected gets the listed keys of each call that threw
     */
    public ListenerRejections(LongFunction<Optional<String>> authors, Consumer<Rejection> onRejected) {
        this.authors = authors;
        this.onRejected = onRejected;
    }

    /**
     * Returns the record of one new listener.
     *
     * @param subject what it listens to, for {@link Rejection#setting}
     * @param view null if it listens to one namespace without layers
     */
    public RejectedKeys open(String subject, List<String> namespaces, @Nullable LayeredView view) {
        return new RejectedKeys(subject, namespaces, view);
    }

    /** The newest {@link #LISTED_MAX} of each listener. */
    public Stream<Rejection> listed() {
        return rejecting.stream().flatMap(keys -> newest(keys.all()).stream()).distinct();
    }

    /** The rejections of that key by listeners of those layers. */
    public Stream<Rejection> of(List<String> namespaces, String key) {
        return rejecting.stream()
                .filter(keys -> keys.namespaces.equals(namespaces))
                .flatMap(keys -> keys.of(key).stream())
                .distinct();
    }

    /**
     * The first rejection of a key that this revision has changed.
     *
     * @param changes empty if the commit is not remembered
     */
    public Optional<Rejection> of(long revision, List<Change> changes) {
        Stream<Rejection> found = changes.isEmpty()
                ? rejecting.stream().flatMap(keys -> keys.all().stream()).filter(one -> one.revision() == revision)
                : rejecting.stream()
                        .flatMap(keys -> changes.stream().flatMap(change -> keys.of(revision, change).stream()));
        return found.findFirst();
    }

    private static List<Rejection> newest(List<Rejection> all) {
        return all.subList(Math.max(0, all.size() - LISTED_MAX), all.size());
    }

    /** What one listener rejects. Its calls report here one at a time. */
    public final class RejectedKeys {

        private final String subject;
        private final List<String> namespaces;
        private final @Nullable LayeredView view;
        private final Map<String, Rejection> byKey = new LinkedHashMap<>(); // oldest first; guarded by this
        private boolean isOrderRejected;
        private boolean isClosed;

        private RejectedKeys(String subject, List<String> namespaces, @Nullable LayeredView view) {
            this.subject = subject;
            this.namespaces = namespaces;
            this.view = view;
        }

        /**
         * A call for those keys threw. The exception's message is left out, since it may quote a value. Not on the node loop.
         *
         * @param values gives null for a key that was removed
         */
        public void threw(Collection<String> keys, Function<String, @Nullable VersionedValue> values, Throwable cause) {
            String reason = "a listener threw " + cause.getClass().getName()
                    + " (see the application's log); correct the value, or write it again to repeat the call";
            List<Rejection> rejections = keys.stream()
                    .limit(KEPT_MAX)
                    .map(key -> rejection(key, values.apply(key), reason))
                    .toList();
            if (add(rejections)) {
                newest(rejections).forEach(onRejected);
            }
        }

        private Rejection rejection(String key, @Nullable VersionedValue value, String reason) {
            return value == null
                    ? new Rejection(subject, key, 0, 0, Optional.empty(), reason)
                    : new Rejection(
                            subject, key, value.version(), value.revision(), authors.apply(value.revision()), reason);
        }

        private synchronized boolean add(List<Rejection> rejections) {
            if (isClosed || rejections.isEmpty()) {
                return false;
            }
            for (Rejection one : rejections) {
                byKey.remove(one.key()); // so that it becomes the newest
                byKey.put(one.key(), one);
                if (byKey.size() > KEPT_MAX) {
                    byKey.remove(byKey.keySet().iterator().next());
                }
            }
            rejecting.add(this);
            return true;
        }

        /** The call that threw was for a new order of the keys. Such a commit writes none of them. */
        public synchronized void rejectOrder() {
            isOrderRejected = true;
        }

        /** A call for those keys returned. */
        public synchronized void returned(Collection<String> keys) {
            keys.forEach(byKey::remove);
            if (byKey.isEmpty()) {
                clear();
            }
        }

        /** A call for all keys returned. */
        public synchronized void clear() {
            byKey.clear();
            isOrderRejected = false;
            rejecting.remove(this);
        }

        /** Clears the keys, and ignores a call that throws later. */
        public synchronized void close() {
            isClosed = true;
            clear();
        }

        public synchronized boolean isEmpty() {
            return byKey.isEmpty();
        }

        public synchronized Optional<Rejection> of(String key) {
            if (view == null || byKey.size() != 1) {
                return Optional.ofNullable(byKey.get(key));
            }
            // The listener of one key of layers has it in its own spelling.
            return byKey.values().stream()
                    .filter(one -> KeyGroups.uniform(one.key()).equals(KeyGroups.uniform(key)))
                    .findFirst();
        }

        /** A change that a higher layer hides causes no call, unless the setting cannot use that layer's value. */
        private Optional<Rejection> of(long revision, Change change) {
            if (!namespaces.contains(change.namespace())) {
                return ofOrder(change.namespace());
            }
            return of(change.key())
                    .filter(one -> one.revision() == revision
                            || view == null
                            || !view.present().isHidden(change.namespace(), change.key()));
        }

        private synchronized Optional<Rejection> ofOrder(String changed) {
            return isOrderRejected
                            && namespaces.stream().map(SystemNamespaces::order).anyMatch(changed::equals)
                    ? byKey.values().stream().findFirst()
                    : Optional.empty();
        }

        private synchronized List<Rejection> all() {
            return List.copyOf(byKey.values());
        }
    }
}
