package dev.confab.internal.api;

import dev.confab.internal.layers.LayerList;
import dev.confab.internal.layers.NamespaceLabel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The layers of nodes that do not answer, as far as their {@link NamespaceLabel} shows them. Added layers are missing. */
final class LabelledLayers {

    private LabelledLayers() {}

    /** Returns one list for each node, the highest layer first. A node without that label, or whose namespace never had a key, is left out. */
    static Map<String, List<List<String>>> of(Call call, Set<String> nodes) {
        Map<String, String> namesByDigest = new HashMap<>();
        if (!nodes.isEmpty()) {
            call.state().namespaceNames().forEach(name -> namesByDigest.put(NamespaceLabel.digest(name), name));
        }
        Map<String, List<List<String>>> layers = new HashMap<>();
        call.confab().peers().stream()
                .filter(peer -> nodes.contains(peer.node()))
                .forEach(peer -> NamespaceLabel.in(peer.labels(), namesByDigest)
                        .ifPresent(namespace -> layers.put(peer.node(), List.of(LayerList.usual(namespace)))));
        return layers;
    }
}
