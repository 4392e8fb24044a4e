package dev.confab;

import dev.confab.internal.concurrent.WeakSlots;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.node.Instance;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.model.VersionedValue;
import dev.confab.watch.Listener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Several namespaces, one over the other, and above them what this process overrides. A key has the value of the highest layer
 * that has it in any spelling, and a whole list comes from the highest layer that has any of it; all values are of one revision. A change that a
 * higher layer hides is no change. What was agreed on is written to the namespace itself. Thread-safe.
 */
public final class LayeredMap extends ConfigView {

    /** The lowest layer of {@link Confab#layered}. */
    public static final String GLOBAL = LayerList.GLOBAL;

    private final LayeredView view;
    private final List<String> optional;
    private final String[] names; // those of Confab.layered, if that made it

    private LayeredMap(Instance instance, Layers layers, List<String> optional, String... names) {
        super(instance, layers);
        this.names = names;
        this.optional = optional;
        this.view = instance.reads().views().of(layers);
    }

    static LayeredMap of(Instance instance, String[] names, WeakSlots<LayeredMap> recent) {
        int hash = 0;
        for (String name : names) { // the methods of Arrays would make a virtual call for each
            hash = 31 * hash + name.hashCode();
        }
        LayeredMap map = recent.get(hash);
        return map != null && map.has(names) ? map : recent.put(hash, of(instance, List.of(names)));
    }

    private boolean has(String[] others) {
        int at = 0;
        while (at < names.length && at < others.length && names[at].equals(others[at])) {
            at++;
        }
        return at == names.length && at == others.length;
    }

    private static LayeredMap of(Instance instance, List<String> names) {
        List<String> namespaces = new ArrayList<>(List.of(GLOBAL));
        String path = "";
        for (String name : names) {
            path = path.isEmpty() ? name : path + "/" + name;
            namespaces.add(0, path);
        }
        namespaces.forEach(ConfigView::requireNamespace);
        return new LayeredMap(instance, new Layers(List.of(), namespaces), List.of(), names.toArray(String[]::new));
    }

    /**
     * Returns a map that also reads other namespaces, such as those that several applications share. It has the overrides of this one.
     *
     * <p>The arguments are the whole list, highest first: it begins with this map's highest namespace, and has that one's parents
     * and {@link #GLOBAL} in their usual order. An added name brings no parents. If one never had a key, the node logs a warning,
     * and has a {@linkplain Status#problem problem} until it gets one; a node in memory does neither. Write
     * {@code optional:} before a name that need not have a key.
     *
     * @throws IllegalArgumentException if the list is not like that, has a name twice, or has more than 16
     */
    public LayeredMap withLayers(String... namespaces) {
        return withLayers(List.of(namespaces));
    }

    /** As {@link #withLayers(String...)}. */
    public LayeredMap withLayers(List<String> namespaces) {
        String highest = namespaces().get(0);
        List<String> checked = LayerList.require("the list of layers", highest, namespaces);
        Layers all = new Layers(layers.overrides(), checked);
        if (!all.overrides().isEmpty()) {
            instance.overrideLog().add(all);
        }
        return derived(all, LayerList.optional(namespaces));
    }

    /**
     * Returns these layers below that one, which counts in this process only. Several may be put over each other; the last is
     * the highest. The node logs once which stored keys they hide.
     */
    public LayeredMap overriddenBy(Overrides overrides) {
        instance.overrideLog().add(new Layers(List.of(overrides.layer()), layers.namespaces()));
        return derived(layers.under(overrides.layer()), optional);
    }

    private LayeredMap derived(Layers other, List<String> optionalLayers) {
        LayeredMap map = new LayeredMap(instance, other, optionalLayers);
        instance.missingLayers().checkAdded(map.view, optionalLayers);
        return map;
    }

    /** The namespaces, the highest first. */
    public List<String> namespaces() {
        return layers.namespaces();
    }

    @Override
    public String name() {
        return layers.toString();
    }

    @Override
    public Optional<String> get(String key) {
        // The branch of Optional.ofNullable is shared by all that runs in the JVM; where keys are not missing, one of
        // our own lets the
        // compiler leave the object out (benchmarks/README.md, read).
        String present = view.present().readable(key);
        return present == null ? Optional.empty() : Optional.of(present);
    }

    @Override
    public String get(String key, String fallback) {
        String present = view.present().readable(key);
        return present == null ? fallback : present;
    }

    @Override
    public Optional<VersionedValue> versioned(String key) {
        LayeredValues present = view.present().stable();
        return Optional.ofNullable(present.keys().supplier(key))
                .flatMap(counting -> Optional.ofNullable(present.sealedNamespaceOf(counting))
                        .flatMap(namespace -> instance.reads().unopened(namespace, counting))
                        .or(() -> present.values().get(counting)));
    }

    @Override
    public SortedMap<String, String> toMap() {
        return view.present().values().toMap();
    }

    @Override
    public int size() {
        return view.present().values().size();
    }

    @Override
    public Subscription listen(Watch watch, Listener listener) {
        return instance.reads().watches().listen(view, watch, listener);
    }

    /** The layers, the highest first, without values. */
    @Override
    public String toString() {
        return "LayeredMap[" + layers + "]";
    }
}
