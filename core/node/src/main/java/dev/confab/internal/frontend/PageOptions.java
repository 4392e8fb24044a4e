package dev.confab.internal.frontend;

import dev.confab.gossip.wire.Address;

/**
 * Where the status page is and who may read it. Immutable.
 *
 * @param isShownBeyondLoopback whether other machines see more than probes and metrics
 */
public record PageOptions(Address address, boolean isShownBeyondLoopback) {}
