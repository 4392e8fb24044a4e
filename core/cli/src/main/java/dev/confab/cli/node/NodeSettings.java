package dev.confab.cli.node;

import dev.confab.ConfabOptions;
import dev.confab.cli.Connection;
import dev.confab.cli.ConnectionSettings;
import dev.confab.cli.ListenAddress;
import dev.confab.internal.options.ApiProperties;
import dev.confab.internal.options.OptionGroups;
import dev.confab.internal.options.OptionTable;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options of {@code confab node}, by the names that a Spring Boot application has for them. Used once. */
public final class NodeSettings {

    /** Where a node without others listens by default. */
    static final String ALONE = "127.0.0.1:7600";

    /** The value of {@link Connection#LABEL} by which rollouts know that this node tries no values. */
    private static final String LABEL_VALUE = "confab-node";

    private final CommandOptions source;
    private final ConfabOptions.Builder options = ConfabOptions.builder();
    private final Optional<Path> defaultDirectory;

    /** @throws IllegalArgumentException if a value is not one that its option takes */
    NodeSettings(ConnectionSettings settings, Map<String, String> labels) {
        this.source = new CommandOptions(settings);
        source.refuseMistypedVariables();
        if (source.text("founders").isEmpty()) { // with founders, the library's defaults are right
            if (!hasOthers()) {
                options.listen(ALONE);
            } else if (source.text("node").isEmpty() || source.text("listen").isEmpty()) {
                throw new IllegalArgumentException(
                        "a node with --seeds, or with --discovery and without --founders, needs --node NAME and --listen HOST:PORT");
            }
        }
        OptionTable.read(source, options, false);
        this.defaultDirectory = source.text("data-directory").isEmpty() && isLoneSeedOnLoopback()
                ? Optional.of(directoryIn(settings.home()))
                : Optional.empty();
        defaultDirectory.ifPresent(options::dataDirectory);
        if (labels.containsKey(Connection.LABEL)
                || source.text("labels." + Connection.LABEL).isPresent()) {
            throw new IllegalArgumentException(
                    "confab node sets the label " + Connection.LABEL + " itself; choose another name");
        }
        labels.forEach(options::label);
        options.label(Connection.LABEL, LABEL_VALUE);
    }

    /** Beyond loopback the builder demands a directory: the home directory of a container ends with it. */
    private boolean isLoneSeedOnLoopback() {
        return source.text("founders").isEmpty()
                && OptionGroups.isOnlySeed(source)
                && ListenAddress.isLoopback(source.require("listen"))
                && source.text(ApiProperties.PREFIX + "listen")
                        .map(ListenAddress::isLoopback)
                        .orElse(true);
    }

    /** Not in the working directory, or a start from another one would begin an empty cluster. */
    private Path directoryIn(Path home) {
        String cluster = URLEncoder.encode(source.text("cluster").orElse("confab"), StandardCharsets.UTF_8);
        return home.resolve(".confab").resolve(source.require("node") + "@" + cluster);
    }

    /** The data directory, if the node has one that nobody named. */
    Optional<Path> defaultDirectory() {
        return defaultDirectory;
    }

    /** Throws an {@link IllegalArgumentException} if they do not fit together. */
    public ConfabOptions options() {
        return options.build();
    }

    /** The properties and variables that have no effect. */
    public List<String> ignored() {
        return source.unread();
    }

    /** First steps with a node that was started to try Confab; empty for any other. */
    String whatToTry(String address) {
        if (hasOthers() || !ListenAddress.isLoopback(address)) {
            return "";
        }
        return "Try it in another shell:\n"
                + "  export CONFAB_SEEDS=" + address
                + source.text("cluster")
                        .map(name -> " CONFAB_CLUSTER='" + name + "'")
                        .orElse("") + "\n"
                + "  confab put demo greeting hello\n"
                + "  confab get demo greeting\n"
                + "  confab history demo\n"
                + "Ctrl-C stops the node"
                + (source.text("data-directory")
                                .or(() -> source.text("backups"))
                                .isPresent()
                        ? ".\n"
                        : "; its values are lost then, unless you give it a --data-directory.\n");
    }

    private boolean hasOthers() {
        return source.text("seeds").or(() -> source.text("discovery")).isPresent();
    }
}
