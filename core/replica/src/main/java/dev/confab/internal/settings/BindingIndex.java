package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.settings.Resolution.Asked;
import dev.confab.internal.state.KeyGroups;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Which bindings ask for which keys of which layers. Thread-safe; only changes take the lock. */
final class BindingIndex {

    private final Map<LayeredView, Index> byView = new ConcurrentHashMap<>();

    private static final class Index {

        private final Map<String, Collection<Binding.Handle>> byKey = new ConcurrentHashMap<>();
        private final Map<String, Collection<Binding.Handle>> byPrefix = new ConcurrentHashMap<>();

        /** Adds those that ask for that key, in whatever spelling, or for what is below one above it. */
        private void addInterested(String key, Set<Binding<?>> interested) {
            String uniform = KeyGroups.uniform(key);
            add(byKey.get(uniform), interested);
            if (!byPrefix.isEmpty()) {
                add(byPrefix.get(""), interested);
                for (int at = 0; at < uniform.length(); at++) {
                    if (uniform.charAt(at) == '.' || uniform.charAt(at) == '[') {
                        add(byPrefix.get(uniform.substring(0, at) + "."), interested);
                    }
                }
            }
        }
    }

    /** That binding asks for that from now on, and no longer for what it asked for before. */
    synchronized void replace(Binding.Handle handle, Asked before, Asked after) {
        Index index = byView.computeIfAbsent(handle.place().view(), view -> {
            view.follow();
            return new Index();
        });
        // Added first, or a commit could miss a key that it asked for all along.
        after.keys().forEach(key -> add(index.byKey, key, handle));
        after.prefixes().forEach(prefix -> add(index.byPrefix, prefix, handle));
        before.keys().forEach(key -> remove(index.byKey, key, handle));
        before.prefixes().forEach(prefix -> remove(index.byPrefix, prefix, handle));
        if (index.byKey.isEmpty() && index.byPrefix.isEmpty()) {
            byView.remove(handle.place().view());
            handle.place().view().unfollow();
        }
    }

    /** Those that one of these keys may change. */
    Set<Binding<?>> in(LayeredView view, Set<String> keys) {
        Set<Binding<?>> interested = new LinkedHashSet<>();
        Index index = byView.get(view);
        if (index != null) {
            keys.forEach(key -> index.addInterested(key, interested));
        }
        return interested;
    }

    /** The views with bindings that have that namespace among their layers. */
    List<LayeredView> viewsOver(String namespace) {
        return byView.keySet().stream()
                .filter(view -> view.layers().namespaces().contains(namespace))
                .toList();
    }

    /** The bindings of these views. */
    List<Binding<?>> reading(String namespace) {
        return viewsOver(namespace).stream().flatMap(view -> in(view).stream()).toList();
    }

    /** Those that one of these keys may change, which are given by namespace. An empty set means every key of that namespace. */
    Set<Binding<?>> reading(Map<String, Set<String>> keys) {
        Set<Binding<?>> interested = new LinkedHashSet<>();
        keys.forEach((namespace, own) ->
                viewsOver(namespace).forEach(view -> interested.addAll(own.isEmpty() ? in(view) : in(view, own))));
        return interested;
    }

    /** Those that ask for anything. */
    Set<Binding<?>> in(LayeredView view) {
        Set<Binding<?>> interested = new LinkedHashSet<>();
        Index index = byView.get(view);
        if (index != null) {
            index.byKey.values().forEach(handles -> add(handles, interested));
            index.byPrefix.values().forEach(handles -> add(handles, interested));
        }
        return interested;
    }

    private static void add(@Nullable Collection<Binding.Handle> handles, Set<Binding<?>> to) {
        if (handles != null) {
            for (Binding.Handle handle : handles) {
                Binding<?> binding = handle.get();
                if (binding != null) {
                    to.add(binding);
                }
            }
        }
    }

    private static void add(Map<String, Collection<Binding.Handle>> index, String name, Binding.Handle handle) {
        index.computeIfAbsent(name, absent -> new ConcurrentLinkedQueue<>()).add(handle);
    }

    private static void remove(Map<String, Collection<Binding.Handle>> index, String name, Binding.Handle handle) {
        Collection<Binding.Handle> interested = index.get(name);
        if (interested != null && interested.remove(handle) && interested.isEmpty()) {
            index.remove(name);
        }
    }
}
