package dev.confab.cli.flag;

import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.read.LayerChoice;
import dev.confab.internal.layers.LayerList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --layers}: where flags and their lists are looked for. */
final class LayersOption {

    @Option(
            names = "--layers",
            paramLabel = "LAYER",
            split = ",",
            description = "All layers, highest first, as in confab.layers; for an application that is not running.")
    private List<String> layers = List.of();

    LayerChoice choose(ClusterClient cluster, String namespace) {
        return layers.isEmpty()
                ? LayerChoice.ask(cluster, namespace)
                : LayerChoice.given(LayerList.require(
                        "--layers",
                        namespace,
                        layers.stream().map(String::strip).toList()));
    }
}
