package dev.confab.gossip.transport;

import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.gossip.transport.tls.TlsFiles;
import java.nio.file.Path;

/**
 * How connections are protected: TLS 1.3 by the JDK's own implementation, with a certificate on both sides. Whoever holds a
 * certificate signed by the authority is let in, from any host and under any node name: give the cluster an authority of
 * its own. Immutable.
 *
 * <p>A running node checks the files every two seconds, and uses what has changed for new connections. If the new files cannot be used, it
 * keeps the old ones. It reports that in {@code status().problem()}, as it does a certificate that expires soon or does not match its key.
 *
 * <p>A node dials others and is dialled: a certificate that names its uses must allow both, {@code extendedKeyUsage = serverAuth,
 * clientAuth}.
 */
public final class Tls {

    static {
        TlsAccess.TLS.register(tls -> tls.files);
    }

    private final TlsFiles files;

    private Tls(TlsFiles files) {
        this.files = files;
    }

    /**
     * Reads PEM files: the node's certificate (followed by intermediate ones, if any), its private key, and the certificates of the
     * authority that signs the nodes of this cluster. The key is RSA, EC or EdDSA, in PKCS#8, PKCS#1 or SEC1, without a password. One file
     * may hold both key and certificate, in either order.
     *
     * @throws IllegalArgumentException if a file cannot be read or is not what is expected; the message says which
     */
    public static Tls pem(Path certificate, Path key, Path authority) {
        return new Tls(TlsFiles.pem(certificate, key, authority));
    }

    /**
     * Reads PKCS#12 stores: one with the node's key and certificate, one with the certificates of the authority that signs the
     * nodes of this cluster. Copies of the passwords are kept, to read renewed stores.
     *
     * @throws IllegalArgumentException if a store cannot be read or is not what is expected; the message says which
     */
    public static Tls pkcs12(Path keyStore, char[] keyPassword, Path trustStore, char[] trustPassword) {
        return new Tls(TlsFiles.pkcs12(keyStore, keyPassword, trustStore, trustPassword));
    }
}
