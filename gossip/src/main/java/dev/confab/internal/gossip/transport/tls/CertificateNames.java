package dev.confab.internal.gossip.transport.tls;

import dev.confab.internal.text.Escapes;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The name by which a certificate identifies a node: its first URI, else its first DNS name, else its common name. If that one is unusable
 * the certificate has no name: the next one may be a field that the authority does not check.
 */
public final class CertificateNames {

    /** The longest name, in bytes of UTF-8. */
    public static final int BYTES_MAX = 255;

    // RFC 5280, section 4.2.1.6
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final int DNS_NAME = 2;
    private static final int URI = 6;

    /** One attribute of a subject in the form of RFC 2253. {@code LdapName} would need the module {@code java.naming}. */
    private static final Pattern ATTRIBUTE = Pattern.compile("\\G([^=]+)=((?:[^,+\\\\]|\\\\.)*+)[,+]?", Pattern.DOTALL);

    private static final Pattern HOST_NAME = Pattern.compile("[\\w*-]+\\.[\\w.-]+");

    private CertificateNames() {}

    /** Returns the empty text if the certificate has no name. */
    public static String of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names == null && certificate.getExtensionValue(ALTERNATIVE_NAMES) != null) {
                return ""; // the JDK could not parse them
            }
            Collection<List<?>> alternatives = names == null ? List.of() : names;
            String name = first(alternatives, URI)
                    .or(() -> first(alternatives, DNS_NAME).map(host -> host.toLowerCase(Locale.ROOT)))
                    .orElseGet(() -> normalized(commonName(certificate)));
            return isUsable(name) ? name : "";
        } catch (CertificateParsingException e) {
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

    /** Returns a host name in lower case, and any other name as it is. */
    public static String normalized(String name) {
        return HOST_NAME.matcher(name).matches() ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** Whether a grant could name it, and a reader tell it from other names. */
    public static boolean isUsable(String name) {
        return !name.isEmpty()
                && !name.equals("*")
                && name.equals(name.strip())
                && name.chars().allMatch(Escapes::isVisible)
                && name.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX;
    }

    private static Optional<String> first(Collection<List<?>> names, int type) {
        return names.stream()
                .filter(name -> name.get(0).equals(type))
                .map(name -> (String) name.get(1))
                .findFirst();
    }

    /** The most specific one, which RFC 2253 puts first. */
    private static String commonName(X509Certificate certificate) {
        Matcher attribute =
                ATTRIBUTE.matcher(certificate.getSubjectX500Principal().getName());
        while (attribute.find()) {
            if (attribute.group(1).equals("CN")) {
                return unescaped(attribute.group(2));
            }
        }
        return "";
    }

    /** The JDK writes a value that is no text as {@code #} and its bytes, and of all characters only NUL by its code. */
    private static String unescaped(String value) {
        return value.startsWith("#")
                ? ""
                : Pattern.compile("\\\\(00|.)", Pattern.DOTALL)
                        .matcher(value)
                        .replaceAll(escape -> escape.group(1).equals("00") ? "\0" : "$1");
    }
}
