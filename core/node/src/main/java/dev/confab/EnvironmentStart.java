package dev.confab;

import dev.confab.internal.framework.NodeLauncher;
import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.gossip.transport.ShortLivedThread;
import dev.confab.internal.node.Packaging;
import dev.confab.internal.options.ClientProperties;
import dev.confab.internal.options.LayerOptions;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.options.OptionTexts;
import dev.confab.internal.options.TextOptions;
import dev.confab.internal.text.Log;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The start of an application without a framework; see {@link Confab#startFromEnvironment()}. Used once. */
final class EnvironmentStart {

    private static final Log LOG = Log.of(Confab.class);

    private final TextOptions options;
    private final Optional<LayerOptions> layers;

    /** Absent for a node in memory. */
    private final @Nullable NodeLauncher launcher;

    /** @throws IllegalArgumentException if the options name no cluster, or one of them is mistyped or not usable */
    EnvironmentStart(Map<String, String> properties, Map<String, String> variables) {
        OptionTexts own = OptionTexts.ofProperties(properties);
        OptionTexts environment = OptionTexts.ofVariables(variables);
        Map<String, String> file = own.find("config")
                .or(() -> environment.find("config"))
                .filter(path -> !path.isBlank())
                .map(path -> OptionTexts.read(Path.of(path)))
                .orElse(Map.of());
        this.options = new TextOptions(own, environment, OptionTexts.ofProperties(file));
        own.refuseMistyped();
        if (!options.flag("enabled", true)) {
            throw new IllegalArgumentException("confab.enabled is false, as in the operator's file of confab init; set"
                    + " CONFAB_CONFIG to a host's file. To run without a cluster, set confab.in-memory=true instead");
        }
        this.layers = options.text("namespace").map(this::readLayers);
        this.launcher = options.flag("in-memory", false) ? null : launcher();
    }

    /** With an unset variable in {@code $STAGE/$SERVICE}, the application would run on its defaults. */
    private LayerOptions readLayers(String namespace) {
        if (namespace.startsWith("/") || namespace.contains("//")) {
            throw new IllegalArgumentException(
                    "expected a confab.namespace such as prod/orders, found " + namespace + "; fill in its empty part");
        }
        return LayerOptions.read(options, namespace);
    }

    private NodeLauncher launcher() {
        options.refuseMistypedVariables();
        if (!NodeLauncher.namesCluster(options)) {
            throw new IllegalArgumentException("expected CONFAB_SEEDS, CONFAB_DISCOVERY, CONFAB_CLIENT_URL, or in"
                    + " CONFAB_CONFIG a file with such an option, as confab init writes it; found none. To run alone, set"
                    + " CONFAB_IN_MEMORY=true, or to keep the values CONFAB_SINGLE=true and CONFAB_DATA_DIRECTORY");
        }
        if (!ClientProperties.hasUrlOrToken(options)) {
            Packaging.requireCore();
            ShortLivedThread.preload("confab-start"); // on another core, which makes up for reading the options
        }
        String application =
                layers.map(found -> found.path().get(found.path().size() - 1)).orElse("");
        return new NodeLauncher(options, application, LOG);
    }

    /** Starts the node or the client, and does not wait for others. */
    Confab start() {
        if (launcher == null) {
            Optional<RequestCheck> check =
                    RequestCheck.parse(options.text(OptionTable.ERROR_RISE).orElse(""));
            return RequestCheck.configure(
                    NodeLauncher.startInMemory(options.text("initial-values").orElse(""), List.of()), check);
        }
        Confab confab = launcher.start(Confab::start);
        if (!confab.isClient()) { // one file may serve an application as a node and as a client
            for (String name : options.unread()) {
                LOG.warn("{} has no effect: it is mistyped, needs another option, or is for another program", name);
            }
        }
        return confab;
    }

    /** Waits until there is a configuration to read; returns the layers of the namespace, if the options have one. */
    @Nullable
    LayeredMap awaitLayers(Confab confab) {
        LayeredMap opened = layers.map(found -> found.open(confab)).orElse(null);
        if (launcher != null) {
            launcher.awaitReady(confab);
            layers.ifPresent(found -> found.check(confab));
        }
        return opened;
    }
}
