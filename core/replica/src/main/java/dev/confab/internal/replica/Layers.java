package dev.confab.internal.replica;

import dev.confab.internal.layers.LayerList;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Candidates;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Namespaces one over the other, the highest first, and above them all what this process overrides by itself. A key has the
 * value of the first that has it, and a whole list comes from one; see {@link LayeredValues}. Immutable.
 *
 * @param overrides what counts in this process only, whatever is agreed on, the highest first
 * @param namespaces the highest first; at least one, at most {@link #NAMESPACES_MAX}, each once
 */
public record Layers(List<LocalLayer> overrides, List<String> namespaces) {

    /** How many namespaces may lie over each other. */
    public static final int NAMESPACES_MAX = LayerList.NAMES_MAX;

    /** The name of the layers that the process overrides. */
    public static final String OVERRIDES = "overrides";

    public Layers {
        overrides = List.copyOf(overrides);
        namespaces = List.copyOf(namespaces);
        if (namespaces.isEmpty()
                || namespaces.size() > NAMESPACES_MAX
                || new LinkedHashSet<>(namespaces).size() < namespaces.size()) {
            throw new IllegalArgumentException(
                    "layers must be 1 to " + NAMESPACES_MAX + " different namespaces, were " + namespaces);
        }
    }

    public static Layers of(String namespace) {
        return new Layers(List.of(), List.of(namespace));
    }

    /** Returns these below one more. */
    public Layers under(LocalLayer higher) {
        List<LocalLayer> all = new ArrayList<>(List.of(higher));
        all.addAll(overrides);
        return new Layers(all, namespaces);
    }

    /** Whether it is one namespace as it is. */
    public boolean isPlain() {
        return overrides.isEmpty() && namespaces.size() == 1;
    }

    /** The keys that those changes and candidates have in one of these namespaces. */
    Set<String> touchedBy(List<Change> changes, List<Candidates> candidates) {
        Set<String> touched = Candidates.keys(candidates, namespaces);
        for (Change change : changes) {
            if (namespaces.contains(change.namespace())) {
                touched.add(change.key());
            }
        }
        return touched;
    }

    /** Whether a layer has environment variables. */
    public boolean hasVariables() {
        return !overrides.isEmpty() && overrides.stream().anyMatch(LocalLayer::areVariables);
    }

    /** Returns these layers with their variables under the keys that they mean in that state. Costs time in proportion to all keys. */
    Layers spelledIn(State state) {
        if (!hasVariables()) {
            return this;
        }
        List<List<String>> keys = Stream.concat(
                        overrides.stream()
                                .filter(layer -> !layer.areVariables())
                                .map(LocalLayer::namespace),
                        namespaces.stream().map(state::namespace))
                .map(layer -> layer.values().keys())
                .toList();
        return new Layers(
                overrides.stream().map(layer -> layer.spelledLike(keys)).toList(), namespaces);
    }

    /** What each layer holds in that state, the highest first. */
    List<Namespace> parts(State state) {
        List<Namespace> parts = new ArrayList<>(overrides.size() + namespaces.size());
        overrides.forEach(layer -> parts.add(layer.namespace()));
        namespaces.forEach(name -> parts.add(state.namespace(name)));
        return parts;
    }

    /** The name of the layer at that index of {@link #parts}. */
    public String name(int index) {
        return index < overrides.size() ? OVERRIDES : namespaces.get(index - overrides.size());
    }

    /** The namespaces, the highest first; values stay out of logs. */
    @Override
    public String toString() {
        String names = String.join(" over ", namespaces);
        return overrides.isEmpty() ? names : OVERRIDES + " over " + names;
    }
}
