package dev.confab.cli.git;

import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.ProposalKeys;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.state.PermanentValues;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Keeps temporary values out of an export, since a later import or merge would make them permanent. Used once. */
final class TemporaryValues {

    private final ClusterClient cluster;
    private final Map<String, Map<String, PendingView>> byNamespaceAndKey = new HashMap<>();

    TemporaryValues(ClusterClient cluster) {
        this.cluster = cluster;
    }

    /** Asks for the temporary values before and after that read, since one may begin or end during it. */
    <T> T during(Supplier<T> read) {
        collect();
        T result = read.get();
        collect();
        return result;
    }

    private void collect() {
        cluster.temporaryValues()
                .filter(value -> !ProposalKeys.matches(value.key().orElseThrow()))
                .forEach(value -> byNamespaceAndKey
                        .computeIfAbsent(value.namespace().orElseThrow(), first -> new TreeMap<>())
                        .put(value.key().orElseThrow(), value));
    }

    /** Returns the values that were read, with those beneath in place of the temporary ones, and names these. */
    Map<String, String> replace(String namespace, Map<String, String> values) {
        Map<String, Optional<String>> beneath = new HashMap<>();
        byNamespaceAndKey.getOrDefault(namespace, Map.of()).forEach((key, value) -> {
            beneath.put(key, value.restores());
            cluster.program()
                    .warn(value.id() + " is temporary until " + value.due() + ", so the export "
                            + (value.restores().isPresent() ? "has the value beneath it" : "leaves it out"));
        });
        return PermanentValues.of(values, beneath);
    }
}
