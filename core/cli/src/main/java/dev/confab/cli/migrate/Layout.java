package dev.confab.cli.migrate;

import dev.confab.internal.layers.LayerList;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.List;

/**
 * The namespaces that a move writes and its check reads. An application's layers are its secrets, its own namespace, the
 * {@linkplain #added added} ones, and the prefix with its parents. Immutable.
 *
 * @param prefix the namespace that all applications read
 */
record Layout(String prefix, boolean hasSharedLayers) {

    static final String SECRETS = "/secrets";

    String namespace(String application) {
        return prefix + "/" + application;
    }

    String sharedRoot() {
        return prefix + "/shared";
    }

    /** The secrets of the sources that all applications get. */
    String sharedSecrets() {
        return sharedRoot() + SECRETS;
    }

    /** The layer of a name that applications have beside their own. */
    String sharedLayer(String name) {
        return sharedRoot() + "/" + name;
    }

    boolean isAdded(String namespace) {
        return hasSharedLayers && namespace.startsWith(sharedRoot() + "/");
    }

    /** The application's other names that get a layer, the strongest first. The name {@code secrets} gets none, since all applications read that layer. */
    List<String> namesWithLayers(Answer answer) {
        return answer.otherNames().stream()
                .filter(name -> hasSharedLayers
                        && !name.contains("/")
                        && !sharedLayer(name).equals(sharedSecrets()))
                .toList();
    }

    /** The layers that the application adds if they have keys, the highest first. */
    List<String> added(Answer answer) {
        List<String> added = new ArrayList<>();
        namesWithLayers(answer).forEach(name -> added.addAll(List.of(sharedLayer(name) + SECRETS, sharedLayer(name))));
        if (hasSharedLayers) {
            added.add(sharedSecrets());
        }
        return added;
    }

    /** The whole list for {@code confab.layers}. */
    List<String> layers(String namespace, List<String> added) {
        List<String> layers = new ArrayList<>(LayerList.usual(namespace));
        layers.addAll(layers.indexOf(prefix), added);
        return layers;
    }

    /** Refuses an application that cannot have shared layers. */
    void requireRoomFor(Answer answer) {
        if (!hasSharedLayers) {
            return;
        }
        String namespace = namespace(answer.application());
        List<String> layers = layers(namespace + SECRETS, added(answer));
        if (namespace.equals(sharedRoot())) {
            throw refusal(namespace, "that is where the shared layers are");
        } else if (namespace.contains(",")) {
            throw refusal(namespace, "a name in confab.layers can have no comma");
        } else if (layers.size() > LayerList.NAMES_MAX) {
            throw refusal(
                    namespace,
                    "it would have up to " + layers.size() + " layers, and " + LayerList.NAMES_MAX + " are allowed");
        }
        LayerList.require("an application's list of layers", layers.get(0), layers);
    }

    private static IllegalArgumentException refusal(String namespace, String why) {
        return new IllegalArgumentException(Escapes.line(namespace + " cannot have --shared-layers: " + why
                + "; move it without that option, or to another --to"));
    }
}
