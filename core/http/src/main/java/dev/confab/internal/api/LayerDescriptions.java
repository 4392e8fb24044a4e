package dev.confab.internal.api;

import dev.confab.internal.api.message.BrowseMessages.DescriptionView;
import dev.confab.internal.schema.Descriptions;
import dev.confab.internal.schema.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The descriptions of an application's keys. That of the highest layer counts, whichever layer has the value. Immutable. */
public final class LayerDescriptions {

    private final Map<String, Schema> schemas = new LinkedHashMap<>();

    LayerDescriptions(List<String> layers, Function<String, Schema> schemaOf) {
        layers.forEach(layer -> schemas.put(layer, schemaOf.apply(layer)));
        schemas.values().removeIf(Schema::isEmpty);
    }

    /** For a client, which has the texts of each layer's rules by their targets. */
    public static LayerDescriptions read(List<String> layers, Function<String, Map<String, String>> rulesOf) {
        return new LayerDescriptions(layers, layer -> Schema.read(new TreeMap<>(rulesOf.apply(layer))));
    }

    public Optional<DescriptionView> of(String key) {
        return schemas.entrySet().stream()
                .flatMap(layer ->
                        Descriptions.of(layer.getValue(), key)
                                .map(text -> new DescriptionView(key, layer.getKey(), text))
                                .stream())
                .findFirst();
    }
}
