package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the binding that was made for equal arguments. Holds them weakly, and no code of the application: neither decoders nor
 * fallbacks. Thread-safe.
 */
final class BindingCache {

    /** How many of one recipe, which differ by their fallbacks, are compared with a new one. */
    private static final int COMPARED_MAX = 16;

    private final Map<Place, Newest> places = new HashMap<>();

    /** What equal bindings have in common. */
    record Place(LayeredView view, String name, int recipeHash) {

        static Place of(LayeredView view, SettingDefinition<?> recipe) {
            return new Place(view, recipe.name(), recipe.hashCode());
        }

        /** As settings are named. */
        @Override
        public String toString() {
            return view + " " + name;
        }
    }

    /** Those of one place, the newest first. */
    private static final class Newest {

        private final Deque<Binding.Handle> handles = new ArrayDeque<>();
        private long added;
    }

    /**
     * Those that may be equal, as of one moment.
     *
     * @param added tells that moment from others
     */
    record Candidates<T>(List<Binding<T>> bindings, long added) {}

    /** Returns the newest bindings with an equal recipe. */
    synchronized <T> Candidates<T> find(Place place, SettingDefinition<T> recipe) {
        Newest newest = places.get(place);
        if (newest == null) {
            return new Candidates<>(List.of(), 0);
        }
        List<Binding<T>> bindings = newest.handles.stream()
                .limit(COMPARED_MAX)
                .map(Binding.Handle::get)
                .filter(binding -> binding != null && binding.recipe().equals(recipe))
                .map(BindingCache::<T>cast)
                .toList();
        return new Candidates<>(bindings, newest.added);
    }

    @SuppressWarnings("unchecked") // equal recipes make values of one type
    private static <T> Binding<T> cast(Binding<?> binding) {
        return (Binding<T>) Objects.requireNonNull(binding);
    }

    /** Adds one, unless another came after that look; returns whether it did. */
    synchronized boolean add(Binding.Handle handle, Candidates<?> seen) {
        Newest newest = places.computeIfAbsent(handle.place(), place -> new Newest());
        if (newest.added != seen.added()) {
            return false;
        }
        newest.added++;
        newest.handles.addFirst(handle);
        return true;
    }

    synchronized void remove(Binding.Handle handle) {
        Newest newest = places.get(handle.place());
        if (newest != null) {
            newest.handles.removeLastOccurrence(handle); // the oldest go first
            if (newest.handles.isEmpty()) {
                places.remove(handle.place());
            }
        }
    }
}
