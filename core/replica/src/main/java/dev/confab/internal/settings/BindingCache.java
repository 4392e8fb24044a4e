package dev.confab.internal.settings;

import dev.confab.internal.concurrent.WeakSlots;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.settings.Setting;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the binding that was made for equal arguments, without a lock. Holds them weakly, and no code of the application: neither
 * decoders nor fallbacks. Thread-safe.
 */
public final class BindingCache {

    /** How many of one recipe, which differ by their fallbacks, are compared with a new one. */
    private static final int COMPARED_MAX = 16;

    private final Map<Place, List<Binding.Handle>> places = new ConcurrentHashMap<>(); // the newest first
    private final WeakSlots<Call> calls = new WeakSlots<>();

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

    /** A call of the API, whose other arguments are the type and the detail. Only that binding refers to it strongly. */
    record Call(Layers layers, String name, Object type, Object detail, Binding<?> binding) {

        @SuppressWarnings(
                "ReferenceEquality") // most arguments are constants, and then the compiler leaves out the rest
        boolean has(Layers otherLayers, String otherName, Object otherType, Object otherDetail) {
            return (layers == otherLayers || layers.equals(otherLayers))
                    && (name == otherName || name.equals(otherName))
                    && (type == otherType || type.equals(otherType))
                    && (detail == otherDetail || SafeEquality.areEqual(otherDetail, detail));
        }
    }

    /** Returns what a recent call with equal arguments returned, or else the supplier's setting. That spares requests all reflection. */
    @SuppressWarnings("unchecked") // equal arguments make values of one type
    public <T> Setting<T> repeated(Layers layers, String name, Object type, Object detail, Supplier<Setting<T>> make) {
        int ofType = type instanceof Class<?> ? System.identityHashCode(type) : 0; // hashCode() would be a native call
        int hash = 31 * layers.namespaces().get(0).hashCode() + name.hashCode() + ofType;
        Call call = calls.get(hash);
        if (call != null
                && call.has(layers, name, type, detail)
                && !call.binding().isResting()) {
            return (Setting<T>) call.binding().setting();
        }
        Setting<T> setting = make.get();
        Binding<?> binding = SettingAccess.SETTING.get().updater(setting).binding();
        binding.lastCall = calls.put(hash, new Call(layers, name, type, detail, binding));
        return setting;
    }

    /** The newest handles of that place, as of one moment. */
    List<Binding.Handle> at(Place place) {
        return places.getOrDefault(place, List.of());
    }

    /** Adds one, unless the place has changed since that look; returns whether it did. */
    boolean add(Binding.Handle handle, List<Binding.Handle> seen) {
        List<Binding.Handle> next = Stream.concat(Stream.of(handle), seen.stream())
                .limit(COMPARED_MAX)
                .toList();
        return seen.isEmpty()
                ? places.putIfAbsent(handle.place(), next) == null
                : places.replace(handle.place(), seen, next);
    }

    void remove(Binding.Handle handle) {
        places.computeIfPresent(handle.place(), (place, all) -> {
            List<Binding.Handle> left =
                    all.stream().filter(other -> other != handle).toList();
            return left.isEmpty() ? null : left;
        });
    }
}
