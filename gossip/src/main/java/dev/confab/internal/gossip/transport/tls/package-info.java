/**
 * A node's key and certificates: reading their files, renewal, expiry, and why a handshake failed. Sockets stay out, and all cryptography
 * is the JDK's. Read {@link dev.confab.internal.gossip.transport.tls.NodeCertificates} first, then {@code KeyMaterial}.
 */
@NullMarked
package dev.confab.internal.gossip.transport.tls;

import org.jspecify.annotations.NullMarked;
