package dev.confab.internal.spring.start;

import dev.confab.ConfabOptions;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.spring.start.SharedNodes.Identity;
import dev.confab.internal.text.Log;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Reads the options of a node from the properties {@code confab.*}. What is not set stays as {@link ConfabOptions} has it, but for name and
 * address: see {@link NodePlace}. Confined to one thread.
 */
final class OptionProperties {

    private static final Log LOG = SpringLog.of(OptionProperties.class);

    private final BoundOptions source;
    private final ConfabOptions.Builder options = ConfabOptions.builder();
    private final Identity identity;
    private final boolean hasFounders;

    /** @throws IllegalArgumentException if a value is not one that the option takes; the message names the property */
    OptionProperties(Binder binder, String application) {
        this.source = new BoundOptions(binder);
        OptionTable.read(source, options, true);
        NodePlace.Known known = new NodePlace.Known(
                application,
                source.text("node").orElse(null),
                source.text("listen").orElse(null),
                source.text("advertise").orElse(null),
                source.text("discovery").orElse(null),
                source.findList("seeds").orElse(List.of()));
        this.hasFounders = source.find("founders", Integer.class).isPresent();
        NodePlace place = hasFounders ? NodePlace.ofPod(known) : NodePlace.of(known);
        this.identity = new Identity(source.text("cluster").orElse("confab"), place.name());
        options.node(place.name());
        place.listen().ifPresent(options::listen);
        setApplicationLabel(application);
    }

    /** Under which name the node is one of its cluster. */
    Identity identity() {
        return identity;
    }

    boolean hasFounders() {
        return hasFounders;
    }

    /** @throws IllegalArgumentException if they do not fit together */
    ConfabOptions options() {
        return options.build();
    }

    /** What was asked for, whether it is set or not. */
    Set<ConfigurationPropertyName> read() {
        return source.read();
    }

    /** Last, so that it takes no room from the labels that are given. */
    private void setApplicationLabel(String application) {
        if (application.isBlank()
                || source.map("labels", String.class, String.class).containsKey("application")) {
            return;
        }
        try {
            options.label("application", application);
        } catch (IllegalArgumentException e) {
            LOG.info(
                    "spring.application.name does not fit into the node's labels, so the label \"application\" is not set: {}",
                    e.getMessage());
        }
    }
}
