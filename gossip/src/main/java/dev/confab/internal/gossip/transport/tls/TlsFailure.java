package dev.confab.internal.gossip.transport.tls;

import dev.confab.internal.text.MissingCode;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Says why a TLS handshake failed. A peer that refuses a certificate sends an alert without a reason, so the reason is looked for in this
 * node's own key material. The JDK names alerts and a few other causes only in the text of its exceptions.
 */
public final class TlsFailure {

    private static final Pattern REFUSING_ALERT =
            Pattern.compile("Received fatal alert: (\\w*certificate|unknown_ca|decrypt_error|handshake_failure)");
    private static final Pattern BAD_SIGNATURE = Pattern.compile("(Invalid|Cannot verify) CertificateVerify signature");
    private static final Pattern NO_CERTIFICATE = Pattern.compile("Empty \\w+ certificate chain");

    private TlsFailure() {}

    /** The text calls the peer "it". */
    public static String describe(SSLException failure, KeyMaterial own) {
        return ofPeerCertificate(failure)
                .or(() -> MissingCode.explain(failure).map(missing -> "TLS: " + CertificateText.cut(missing)))
                .orElseGet(() -> describe(CertificateText.of(failure), own));
    }

    /** What is wrong with the certificate that the peer presented; empty if it presented none, or the failure has another cause. */
    public static Optional<String> ofPeerCertificate(SSLException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Authorities.Refusal) {
                return Optional.of("TLS: its certificate " + cause.getMessage());
            }
        }
        return BAD_SIGNATURE.matcher(CertificateText.of(failure)).find()
                        && MissingCode.explain(failure.getCause()).isEmpty()
                ? Optional.of("TLS: its certificate does not match its private key")
                : Optional.empty();
    }

    private static String describe(String message, KeyMaterial own) {
        if (REFUSING_ALERT.matcher(message).find()) {
            return "TLS: it refused " + ownCertificate(own);
        }
        return NO_CERTIFICATE.matcher(message).find()
                ? "TLS: it has no certificate of an authority that this node trusts"
                : ("TLS: " + message);
    }

    /** In TLS 1.3 the dialler is done before its certificate is checked, and the alert may be lost when the peer hangs up. */
    public static String describeHangUpAfterHandshake(KeyMaterial own) {
        return "TLS: it hung up after the handshake; the usual causes are a node that is stopping, a proxy or sidecar in between,"
                + " and that it refused " + ownCertificate(own);
    }

    private static String ownCertificate(KeyMaterial own) {
        return "this node's certificate: "
                + own.fault(Instant.now())
                        .or(own::distrust)
                        .orElseGet(() -> CertificateText.name(own.certificate()) + " is signed by "
                                + CertificateText.issuer(own.certificate())
                                + "; check that the other node trusts that authority, and its clock");
    }
}
