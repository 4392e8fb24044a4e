package dev.confab.internal.gossip.transport.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks what a node's certificate may be used for. A node dials others and is dialled, so it is a TLS client and a TLS server; with a
 * certificate for one of them half of the connections fail, and their messages name neither the file nor the cause.
 */
final class CertificateUses {

    private static final String ANY = "2.5.29.37.0";
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
    private static final int DIGITAL_SIGNATURE = 0;

    private CertificateUses() {}

    static void requireBoth(TlsFile file, X509Certificate certificate) {
        List<String> missing = missing(certificate);
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(
                    file
                            + " must be good for a TLS server and a TLS client, for a node is both; it lacks "
                            + String.join(" and ", missing)
                            + ". Have it signed again with keyUsage = digitalSignature, extendedKeyUsage = serverAuth, clientAuth");
        }
    }

    /** A certificate that names no uses allows all. */
    static List<String> missing(X509Certificate certificate) {
        List<String> missing = new ArrayList<>();
        boolean[] keyUsage = certificate.getKeyUsage();
        if (keyUsage != null && !keyUsage[DIGITAL_SIGNATURE]) {
            missing.add("digitalSignature");
        }
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            if (purposes != null && !purposes.contains(ANY)) {
                if (!purposes.contains(SERVER)) {
                    missing.add("serverAuth");
                }
                if (!purposes.contains(CLIENT)) {
                    missing.add("clientAuth");
                }
            }
        } catch (CertificateParsingException e) {
            missing.add("a readable extendedKeyUsage");
        }
        return missing;
    }
}
