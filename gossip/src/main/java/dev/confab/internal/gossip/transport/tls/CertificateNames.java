package dev.confab.internal.gossip.transport.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** The name by which a certificate identifies a node: its first URI, else its first DNS name, else its common name. */
public final class CertificateNames {

    // RFC 5280, GeneralName
    private static final int DNS_NAME = 2;
    private static final int URI = 6;

    private CertificateNames() {}

    /** Returns the empty text if the certificate has no name. */
    public static String of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            Collection<List<?>> alternatives = names == null ? List.of() : names;
            return first(alternatives, URI)
                    .or(() -> first(alternatives, DNS_NAME))
                    .orElse(commonName(certificate));
        } catch (CertificateParsingException | InvalidNameException e) {
            return "";
        }
    }

    /** The name of the other end of that session; the empty text if it has none. */
    public static String ofPeer(SSLSession session) {
        try {
            return of((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return "";
        }
    }

    private static Optional<String> first(Collection<List<?>> names, int type) {
        return names.stream()
                .filter(name -> name.get(0).equals(type))
                .map(name -> (String) name.get(1))
                .findFirst();
    }

    private static String commonName(X509Certificate certificate) throws InvalidNameException {
        return new LdapName(certificate.getSubjectX500Principal().getName())
                .getRdns().stream()
                        .filter(part -> part.getType().equalsIgnoreCase("CN"))
                        .map(part -> part.getValue() instanceof String text ? text : "")
                        .reduce("", (general, specific) -> specific);
    }
}
