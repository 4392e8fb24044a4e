package dev.confab.internal.gossip.transport;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Another socket has the port on which this node should listen for its peers. */
public final class PortInUseException extends UncheckedIOException {

    private static final long serialVersionUID = 1L;

    public PortInUseException(String message, IOException cause) {
        super(message, cause);
    }
}
